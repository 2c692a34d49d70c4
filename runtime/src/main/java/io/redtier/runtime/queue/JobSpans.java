package io.redtier.runtime.queue;

import io.redtier.runtime.JobHandler;
import io.redtier.runtime.trace.Operation;
import io.redtier.runtime.trace.TraceSpan;
import io.redtier.runtime.trace.TracedCalls;
import io.redtier.runtime.trace.Tracing;
import java.util.function.Function;

/** Traces how jobs are added to one queue and processed. IDs are not recorded, because they are the application's keys. */
record JobSpans(String queue, Tracing tracing) {

    /** A running job that knows the span that added it. */
    interface Linked {
        /** Returns the W3C {@code traceparent}, or null if the job was not added in a sampled trace. */
        String traceParent();
    }

    /** @param add gets the {@code traceparent} to store with the jobs, or null */
    <R> R send(int jobs, Function<String, R> add) {
        TraceSpan span = tracing.current().child(Operation.JOB_SEND, queue);
        if (jobs != 1) {
            span.set("messaging.batch.message_count", jobs);
        }
        return TracedCalls.call(span, () -> add.apply(span.traceParent()), (same, added) -> {});
    }

    /** Returns a handler that runs each attempt in a span. */
    <T> JobHandler<T> traced(JobHandler<T> handler) {
        if (tracing.equals(Tracing.NONE)) {
            return handler;
        }
        return job -> {
            TraceSpan span = tracing.startJob(queue, ((Linked) job).traceParent());
            span.set("redtier.job.attempt", job.attempt());
            TracedCalls.within(span, () -> {
                handler.handle(job);
                return null;
            });
        };
    }
}
