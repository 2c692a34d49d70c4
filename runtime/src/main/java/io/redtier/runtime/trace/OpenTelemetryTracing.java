package io.redtier.runtime.trace;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reports spans through the OpenTelemetry API, which the application must have on its class path. Thread-safe. */
public final class OpenTelemetryTracing implements Tracing {
    private static final Pattern TRACE_PARENT = Pattern.compile("00-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})");

    private final Tracer tracer;

    private OpenTelemetryTracing(OpenTelemetry openTelemetry) {
        this.tracer = openTelemetry.getTracer("io.redtier");
    }

    /** Returns the tracing for an SDK that the application has configured. */
    public static Tracing of(OpenTelemetry openTelemetry) {
        return new OpenTelemetryTracing(openTelemetry);
    }

    /** Only for the agent: without it, this call would keep the application from registering its SDK. */
    static Tracing global() {
        return of(GlobalOpenTelemetry.get());
    }

    @Override
    public TraceSpan current() {
        return new Caller(Context.current());
    }

    @Override
    public TraceSpan remote(String traceParent) {
        return new Caller(traceParent == null ? Context.root() : Context.root().with(Span.wrap(parse(traceParent))));
    }

    @Override
    public TraceSpan startJob(String queue, String traceParent) {
        SpanBuilder span = builder(Operation.JOB_PROCESS, queue).setSpanKind(SpanKind.CONSUMER);
        SpanContext sender = parse(traceParent);
        return sender.isValid()
                ? start(span.addLink(sender), Context.root().with(Span.wrap(sender)))
                : start(span, Context.root());
    }

    private static SpanContext parse(String traceParent) {
        Matcher parts = TRACE_PARENT.matcher(traceParent == null ? "" : traceParent);
        return parts.matches()
                ? SpanContext.createFromRemoteParent(
                        parts.group(1), parts.group(2), TraceFlags.fromHex(parts.group(3), 0), TraceState.getDefault())
                : SpanContext.getInvalid();
    }

    private SpanBuilder builder(Operation operation, String target) {
        SpanBuilder span = tracer.spanBuilder(operation.spanName(target));
        operation.describe(target, span::setAttribute);
        return span;
    }

    private TraceSpan start(SpanBuilder builder, Context parent) {
        Span span = builder.setParent(parent).startSpan();
        return new Started(parent.with(span), span);
    }

    private class Caller implements TraceSpan {
        final Context context;

        Caller(Context context) {
            this.context = context;
        }

        @Override
        @SuppressWarnings("MustBeClosedChecker") // The caller closes the returned scope.
        public Scope enter() {
            return context.makeCurrent()::close;
        }

        @Override
        public boolean isSampled() {
            return Span.fromContext(context).getSpanContext().isSampled();
        }

        @Override
        public String traceParent() {
            SpanContext ids = Span.fromContext(context).getSpanContext();
            return ids.isSampled() ? "00-" + ids.getTraceId() + '-' + ids.getSpanId() + "-01" : null;
        }

        @Override
        public TraceSpan child(Operation operation, String target) {
            if (!isSampled()) {
                return new Caller(context);
            }
            SpanKind kind = operation == Operation.JOB_SEND ? SpanKind.PRODUCER : SpanKind.INTERNAL;
            return start(builder(operation, target).setSpanKind(kind), context);
        }
    }

    private final class Started extends Caller {
        private final Span span;

        Started(Context context, Span span) {
            super(context);
            this.span = span;
        }

        @Override
        public void set(String attribute, String value) {
            span.setAttribute(attribute, value);
        }

        @Override
        public void set(String attribute, long value) {
            span.setAttribute(attribute, value);
        }

        @Override
        public void end(String errorType) {
            if (errorType != null) {
                span.setStatus(StatusCode.ERROR).setAttribute("error.type", errorType);
            }
            span.end();
        }
    }
}
