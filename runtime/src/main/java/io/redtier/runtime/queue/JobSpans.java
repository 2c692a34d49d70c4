package io.redtier.runtime.queue;

import io.redtier.runtime.Job;
import io.redtier.runtime.JobHandler;
import io.redtier.runtime.trace.Operation;
import io.redtier.runtime.trace.TraceSpan;
import io.redtier.runtime.trace.TracedCalls;
import io.redtier.runtime.trace.Tracing;
import java.util.function.Function;

/** Traces how jobs are added to one queue and processed. IDs are not recorded, because they are the application's keys. */
record JobSpans(String queue, Tracing tracing) {

    /**
     * @param caller the context of a caller in another process, which is stored unchanged if tracing is off
     * @param add    gets the context to store with the jobs
     */
    <R> R send(int jobs, JobTrace caller, Function<JobTrace, R> add) {
        if (tracing.equals(Tracing.NONE)) {
            return add.apply(caller);
        }
        TraceSpan span = tracing.current().child(Operation.JOB_SEND, queue);
        if (jobs != 1) {
            span.set("messaging.batch.message_count", jobs);
        }
        return TracedCalls.call(
                span, () -> add.apply(new JobTrace(span.traceParent(), caller.state())), (same, added) -> {});
    }

    /** Returns a handler that runs each attempt in a span. */
    <T> JobHandler<T> traced(JobHandler<T> handler) {
        if (tracing.equals(Tracing.NONE)) {
            return handler;
        }
        return job -> {
            TracedCalls.within(start(job), () -> {
                handler.handle(job);
                return null;
            });
        };
    }

    /** Returns a handler that starts each attempt in a span, which ends with the attempt. */
    <T> AsyncJobHandler<T> tracedAsync(AsyncJobHandler<T> handler) {
        if (tracing.equals(Tracing.NONE)) {
            return handler;
        }
        return job ->
                TracedCalls.withinAsync(start(job), () -> handler.start(job)).toCompletableFuture();
    }

    private TraceSpan start(Job<?> job) {
        TraceSpan span = tracing.startJob(queue, ((RunningJob) job).trace().parent());
        span.set("redtier.job.attempt", job.attempt());
        return span;
    }
}
