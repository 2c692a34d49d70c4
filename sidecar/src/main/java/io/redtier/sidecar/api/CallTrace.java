package io.redtier.sidecar.api;

import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.trace.Operation;
import io.redtier.runtime.trace.SpanAttributes;
import io.redtier.runtime.trace.TraceSpan;
import io.redtier.runtime.trace.Tracing;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.Callable;

/**
 * Continues the trace of one call's {@code traceparent}. The library creates the spans of locks, limits and jobs, and this
 * class creates the span of a cache read. For one event loop, except {@link #call}.
 */
final class CallTrace {
    private static final CharSequence TRACE_PARENT = HttpHeaders.createOptimized("traceparent");

    private final TraceSpan caller;
    /** The caller's context until a read starts, which ignores attributes and its end. */
    private TraceSpan read;

    private String errorType;

    CallTrace(Tracing tracing, HttpServerRequest request) {
        this.caller = tracing.remote(request.getHeader(TRACE_PARENT));
        this.read = caller;
    }

    /** Runs a step in the caller's context. */
    void run(Runnable step) {
        try (TraceSpan.Scope scope = caller.enter()) {
            step.run();
        }
    }

    /** Runs work in the caller's context, on any thread. */
    <T> T call(Callable<T> work) throws Exception {
        try (TraceSpan.Scope scope = caller.enter()) {
            return work.call();
        }
    }

    /** Starts the span of a read. The name must be that of a cache in the policies, because a caller may send any text. */
    void startRead(String cache) {
        read = caller.child(Operation.CACHE_GET, cache);
    }

    void readResult(String status) {
        read.set(SpanAttributes.CACHE_RESULT, status);
    }

    void readResults(int keys, int hits) {
        read.set(SpanAttributes.CACHE_KEYS, keys);
        read.set(SpanAttributes.CACHE_HITS, hits);
    }

    void failed(Throwable failure) {
        errorType = AsyncOperations.cause(failure).getClass().getName();
    }

    void end() {
        read.end(errorType);
    }
}
