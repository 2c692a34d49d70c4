package io.redtier.spring.tracing;

import io.micrometer.observation.NullObservation;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import io.micrometer.tracing.CurrentTraceContext;
import io.micrometer.tracing.TraceContext;
import io.micrometer.tracing.Tracer;
import io.redtier.runtime.trace.Operation;
import io.redtier.runtime.trace.TraceSpan;
import io.redtier.runtime.trace.Tracing;
import java.util.Locale;
import java.util.Objects;

/** Reports spans as observations. The tracer only tells whether a caller is sampled, and carries its context. Thread-safe. */
final class ObservationTracing implements Tracing {
    static final String PREFIX = "redtier.trace.";
    private static final int TRACE_ID_LENGTH = 32;

    private final ObservationRegistry registry;
    private final CurrentTraceContext traces;

    ObservationTracing(ObservationRegistry registry, Tracer tracer) {
        this.registry = registry;
        this.traces = tracer.currentTraceContext();
    }

    @Override
    public TraceSpan current() {
        return new Caller(registry.getCurrentObservation(), traces.context());
    }

    @Override
    public TraceSpan remote(String traceParent) {
        return Tracing.NONE.remote(traceParent);
    }

    @Override
    public TraceSpan startJob(String queue, String traceParent) {
        ReceiverContext<String> job = new ReceiverContext<>(
                (stored, header) -> header.equals("traceparent") && !stored.isEmpty() ? stored : null);
        job.setCarrier(traceParent == null ? "" : traceParent);
        return start(Operation.JOB_PROCESS, queue, job);
    }

    private TraceSpan start(Operation operation, String target, Observation.Context context) {
        String name = PREFIX + operation.name().toLowerCase(Locale.ROOT).replace('_', '.');
        Observation observation =
                Observation.createNotStarted(name, () -> context, registry).contextualName(operation.spanName(target));
        operation.describe(target, observation::lowCardinalityKeyValue);
        if (observation.start().isNoop()) {
            return current();
        }
        try (Observation.Scope scope = observation.openScope()) {
            return new Started(observation, traces.context());
        }
    }

    /** Gives the span the kind "producer". The job stores {@link TraceSpan#traceParent}, whatever the app's propagator is. */
    private static Observation.Context sender() {
        SenderContext<String> context = new SenderContext<>((carrier, header, value) -> {});
        context.setCarrier("");
        return context;
    }

    /** Each part is null if the caller has none. */
    private class Caller implements TraceSpan {
        final Observation observation;
        final TraceContext trace;

        Caller(Observation observation, TraceContext trace) {
            this.observation = observation;
            this.trace = trace;
        }

        @Override
        public Scope enter() {
            // The tracer would otherwise keep the thread's trace, or merge the baggage of that trace into the caller's.
            CurrentTraceContext.Scope cleared =
                    isInAnotherTrace() ? traces.maybeScope(null) : CurrentTraceContext.Scope.NOOP;
            Observation.Scope observed = Objects.equals(observation, registry.getCurrentObservation())
                    ? Observation.Scope.NOOP
                    : Objects.requireNonNullElseGet(observation, () -> new NullObservation(registry))
                            .openScope();
            // The application may have started a span without an observation.
            CurrentTraceContext.Scope traced =
                    trace == null ? CurrentTraceContext.Scope.NOOP : traces.maybeScope(trace);
            return () -> {
                traced.close();
                observed.close();
                cleared.close();
            };
        }

        private boolean isInAnotherTrace() {
            TraceContext current = traces.context();
            return current != null && (trace == null || !trace.traceId().equals(current.traceId()));
        }

        @Override
        public boolean isSampled() {
            return trace != null && Boolean.TRUE.equals(trace.sampled());
        }

        @Override
        public TraceSpan child(Operation operation, String target) {
            if (!isSampled()) {
                return new Caller(observation, trace);
            }
            try (Scope scope = enter()) {
                return start(operation, target, operation == Operation.JOB_SEND ? sender() : new Observation.Context());
            }
        }
    }

    private final class Started extends Caller {
        Started(Observation observation, TraceContext trace) {
            super(observation, trace);
        }

        @Override
        public void set(String attribute, String value) {
            observation.highCardinalityKeyValue(attribute, value);
        }

        @Override
        public void set(String attribute, long value) {
            set(attribute, Long.toString(value));
        }

        @Override
        public String traceParent() {
            if (!isSampled()) {
                return null;
            }
            // Brave can use trace IDs of 64 bits.
            String padding =
                    "0".repeat(Math.max(0, TRACE_ID_LENGTH - trace.traceId().length()));
            return "00-" + padding + trace.traceId() + '-' + trace.spanId() + "-01";
        }

        @Override
        public void end(String errorType) {
            if (errorType != null) {
                observation.highCardinalityKeyValue("error.type", errorType).error(new FailedCall(errorType));
            }
            observation.stop();
        }
    }

    /** Stands for the real exception, whose message may quote a key. */
    private static final class FailedCall extends RuntimeException {
        private static final long serialVersionUID = 1;

        FailedCall(String errorType) {
            super(errorType, null, false, false);
        }
    }
}
