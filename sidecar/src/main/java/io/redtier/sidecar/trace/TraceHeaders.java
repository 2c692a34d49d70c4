package io.redtier.sidecar.trace;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.util.List;

/** Reads and writes the headers of W3C Trace Context. Pure. */
final class TraceHeaders implements TextMapGetter<MultiMap> {
    private static final CharSequence PARENT = HttpHeaders.createOptimized("traceparent");
    private static final CharSequence STATE = HttpHeaders.createOptimized("tracestate");
    /** What the specification asks to keep. A span holds its state until it is exported, and clients choose it. */
    private static final int MAX_STATE = 512;

    private static final TraceHeaders READER = new TraceHeaders();

    private TraceHeaders() {}

    /** Returns the caller's context, which has no span if the headers are absent or invalid. */
    static Context read(MultiMap headers) {
        return headers.contains(PARENT)
                ? W3CTraceContextPropagator.getInstance().extract(Context.root(), headers, READER)
                : Context.root();
    }

    /** Makes a span the parent of the next hop. The caller's {@code tracestate} stays as it is. */
    static void write(MultiMap headers, Span span) {
        SpanContext ids = span.getSpanContext();
        headers.set(
                PARENT,
                "00-" + ids.getTraceId() + '-' + ids.getSpanId() + '-'
                        + ids.getTraceFlags().asHex());
    }

    /** Removes a {@code tracestate} that belongs to no valid trace. */
    static void removeState(MultiMap headers) {
        headers.remove(STATE);
    }

    @Override
    public Iterable<String> keys(MultiMap headers) {
        return headers.names();
    }

    /** Repeated headers are joined, which is valid for {@code tracestate} and invalid for {@code traceparent}. */
    @Override
    public String get(MultiMap headers, String name) {
        List<String> values = headers.getAll(name);
        String joined = values.size() == 1 ? values.get(0) : String.join(",", values);
        return joined.isEmpty() || joined.length() > MAX_STATE ? null : joined;
    }
}
