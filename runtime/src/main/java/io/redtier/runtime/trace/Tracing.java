package io.redtier.runtime.trace;

/** Connects the library to the application's tracer. Thread-safe. */
public interface Tracing {
    /** Creates no spans and propagates no context. */
    Tracing NONE = NoTracing.INSTANCE;

    /** Returns the context of the calling thread. Setting its attributes or ending it has no effect. */
    TraceSpan current();

    /**
     * Returns the context of a caller in another process. Only the sidecar has such callers.
     *
     * @param traceParent the caller's span, in the W3C format; null or malformed for a caller outside any trace
     */
    TraceSpan remote(String traceParent);

    /**
     * Starts the span of a job's attempt, whatever the context of the calling thread is.
     *
     * @param traceParent the span that added the job, in the W3C format; null or malformed to start a new trace
     */
    TraceSpan startJob(String queue, String traceParent);
}
