package io.redtier.benchmarks.sidecar;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Accepts OTLP exports and discards them. Must be closed. */
final class SpanCollector implements AutoCloseable {
    private final AtomicLong bytes = new AtomicLong();
    private final HttpServer server;

    SpanCollector() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/traces", export -> {
            try (export) {
                bytes.addAndGet(export.getRequestBody().transferTo(OutputStream.nullOutputStream()));
                export.sendResponseHeaders(200, -1);
            }
        });
        server.start();
    }

    /** Returns the variables with which a sidecar samples 1% of its requests and exports them to this collector. */
    Map<String, String> environment() {
        return Map.of(
                "OTEL_EXPORTER_OTLP_ENDPOINT",
                        "http://127.0.0.1:" + server.getAddress().getPort(),
                "OTEL_TRACES_SAMPLER", "parentbased_traceidratio",
                "OTEL_TRACES_SAMPLER_ARG", "0.01");
    }

    /** Fails if nothing has arrived, because the measurement would then not include the export. */
    void requireSpans() {
        if (bytes.get() == 0) {
            throw new IllegalStateException("the sidecar exported no spans");
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
