package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;

import com.google.protobuf.InvalidProtocolBufferException;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Receives OTLP over HTTP and gRPC on loopback, and decodes it with the official messages. */
final class Collector implements AutoCloseable {
    private static final int GRPC_PREFIX = 5;

    private final Vertx vertx = Vertx.vertx();
    private final HttpServer server;
    private final List<Span> spans = new CopyOnWriteArrayList<>();
    private final List<String> everything = new CopyOnWriteArrayList<>();
    private volatile boolean hangs;

    /** @param attributes include those of the resource */
    record Span(String trace, String id, String parent, String kind, String name, Map<String, String> attributes) {}

    Collector() {
        server = vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> receive(request, body)))
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }

    /** Returns the variables that make a program export to this collector. */
    Map<String, String> environment(String... more) {
        Map<String, String> environment = new HashMap<>(Map.of(
                "OTEL_EXPORTER_OTLP_ENDPOINT",
                "http://127.0.0.1:" + server.actualPort(),
                "OTEL_BSP_SCHEDULE_DELAY",
                "20"));
        for (int i = 0; i < more.length; i += 2) {
            environment.put(more[i], more[i + 1]);
        }
        return environment;
    }

    /** From now on, accepts exports and never answers them. */
    void hang() {
        hangs = true;
    }

    private void receive(HttpServerRequest request, Buffer body) {
        boolean grpc = request.getHeader("Content-Type").startsWith("application/grpc");
        try {
            ExportTraceServiceRequest export =
                    ExportTraceServiceRequest.parseFrom(body.getBytes(grpc ? GRPC_PREFIX : 0, body.length()));
            everything.add(export.toString());
            export.getResourceSpansList().forEach(this::add);
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
        if (hangs) {
            return;
        }
        if (grpc) {
            request.response()
                    .putHeader("Content-Type", "application/grpc")
                    .putTrailer("grpc-status", "0")
                    .end(Buffer.buffer(new byte[GRPC_PREFIX]));
        } else {
            request.response().end();
        }
    }

    private void add(ResourceSpans batch) {
        HexFormat hex = HexFormat.of();
        batch.getScopeSpansList().forEach(scope -> scope.getSpansList().forEach(span -> {
            Map<String, String> attributes = new HashMap<>();
            for (List<KeyValue> list : List.of(batch.getResource().getAttributesList(), span.getAttributesList())) {
                list.forEach(attribute -> attributes.put(attribute.getKey(), text(attribute.getValue())));
            }
            spans.add(new Span(
                    hex.formatHex(span.getTraceId().toByteArray()),
                    hex.formatHex(span.getSpanId().toByteArray()),
                    hex.formatHex(span.getParentSpanId().toByteArray()),
                    span.getKind().name().substring("SPAN_KIND_".length()),
                    span.getName(),
                    attributes));
        }));
    }

    private static String text(AnyValue value) {
        return value.hasIntValue() ? Long.toString(value.getIntValue()) : value.getStringValue();
    }

    List<Span> spans() {
        return List.copyOf(spans);
    }

    /** Waits for the span of a kind, such as SERVER, in a trace. */
    Span span(String trace, String kind) {
        return eventually()
                .until(
                        () -> spans.stream()
                                .filter(span -> span.trace.equals(trace) && span.kind.equals(kind))
                                .findFirst(),
                        found -> found.isPresent())
                .orElseThrow();
    }

    /** Returns all exports as text. */
    String everything() {
        return String.join("", everything);
    }

    @Override
    public void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }
}
