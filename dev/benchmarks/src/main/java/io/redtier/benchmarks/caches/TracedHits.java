package io.redtier.benchmarks.caches;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.Load.Operation;
import io.redtier.benchmarks.Peers;
import io.redtier.benchmarks.Policies;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.RedtierTracing;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import redis.clients.jedis.RedisClient;

/** Compares cache hits with and without the library's tracing. The app's own request span is part of both sides. */
record TracedHits(RedisProcess redis, Effort effort, Report report) {
    private static final String UNTRACED = "Redtier without tracing";
    private static final String OFF = "OpenTelemetry disabled";
    private static final String REQUESTS_ONLY = "1% sampled, request spans only";
    private static final String SAMPLED = "1% sampled";

    void run(int threads) throws IOException {
        redis.empty();
        SdkTracerProvider provider = SdkTracerProvider.builder()
                .setSampler(Sampler.parentBased(Sampler.traceIdRatioBased(0.01)))
                .addSpanProcessor(
                        BatchSpanProcessor.builder(SpanExporter.composite()).build())
                .build();
        try (OpenTelemetrySdk sdk =
                        OpenTelemetrySdk.builder().setTracerProvider(provider).build();
                RedisClient jedis = Peers.jedis(redis, 1);
                Redtier untraced = redtier(threads, RedtierTracing.none());
                Redtier off = redtier(threads, RedtierTracing.of(OpenTelemetry.noop()));
                Redtier sampled = redtier(threads, RedtierTracing.of(sdk))) {
            CacheHits hits = new CacheHits(jedis, untraced);
            Tracer app = sdk.getTracer("app");
            Contest contest = new Contest("Cache hit with tracing, 10 000 keys", threads)
                    .with(UNTRACED, hits.hit(untraced))
                    .with(OFF, hits.hit(off))
                    .with(REQUESTS_ONLY, inRequest(app, hits.hit(untraced)))
                    .with(SAMPLED, inRequest(app, hits.hit(sampled)))
                    .run(effort);
            report.raw(contest);
            report.add("tracing-off", contest, OFF, UNTRACED, 0.99);
            report.add("tracing-sampled", contest, SAMPLED, REQUESTS_ONLY, 0.95);
        }
    }

    private Redtier redtier(int threads, RedtierTracing tracing) {
        return Policies.connected(Redtier.builder()
                .document(Policies.document(redis.address(), Map.of(), false))
                .maxConnections(threads + 2)
                .commandTimeout(Duration.ofSeconds(5))
                .tracing(tracing));
    }

    private static Operation inRequest(Tracer app, Operation hit) {
        return random -> {
            Span request = app.spanBuilder("request").startSpan();
            try (Scope scope = request.makeCurrent()) {
                hit.run(random);
            } finally {
                request.end();
            }
        };
    }
}
