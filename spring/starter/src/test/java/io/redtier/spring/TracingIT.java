package io.redtier.spring;

import static io.opentelemetry.api.common.AttributeKey.stringKey;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler.FirstMatchingCompositeObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingSenderTracingObservationHandler;
import io.micrometer.tracing.otel.bridge.OtelCurrentTraceContext;
import io.micrometer.tracing.otel.bridge.OtelPropagator;
import io.micrometer.tracing.otel.bridge.OtelTracer;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.redtier.runtime.Locked;
import io.redtier.runtime.Queue;
import io.redtier.runtime.RateLimited;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.Workers;
import io.redtier.runtime.testing.OneRedis;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** The library in an application with Micrometer Tracing. */
class TracingIT {

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    /** The beans that Spring Boot's actuator provides. */
    static class Telemetry {
        final InMemorySpanExporter exported = InMemorySpanExporter.create();
        final SimpleMeterRegistry timers = new SimpleMeterRegistry();
        private final io.opentelemetry.api.trace.Tracer sdk = SdkTracerProvider.builder()
                .addSpanProcessor(SimpleSpanProcessor.create(exported))
                .build()
                .get("app");

        @Bean
        Tracer tracer() {
            return new OtelTracer(sdk, new OtelCurrentTraceContext(), event -> {});
        }

        @Bean
        ObservationRegistry observations(Tracer tracer, List<MeterFilter> filters) {
            filters.forEach(timers.config()::meterFilter);
            OtelPropagator w3c =
                    new OtelPropagator(ContextPropagators.create(W3CTraceContextPropagator.getInstance()), sdk);
            ObservationRegistry registry = ObservationRegistry.create();
            registry.observationConfig()
                    .observationHandler(new FirstMatchingCompositeObservationHandler(
                            new PropagatingReceiverTracingObservationHandler<>(tracer, w3c),
                            new PropagatingSenderTracingObservationHandler<>(tracer, w3c),
                            new DefaultTracingObservationHandler(tracer)))
                    .observationHandler(new DefaultMeterObservationHandler(timers));
            return registry;
        }
    }

    static class Shop {
        @Cacheable("a")
        public String plain(String key) {
            return "value";
        }

        @Cacheable(cacheNames = "a", sync = true)
        public String failing(String key) {
            throw new IllegalStateException("no row " + key);
        }

        @Locked("order")
        @RateLimited("once")
        public void pay() {}
    }

    private static String traceId() {
        return Span.current().getSpanContext().getTraceId();
    }

    @Test
    void callsAndJobsAppearInTheRequestsTrace() {
        try (ConfigurableApplicationContext app =
                Applications.start(Applications.builder(REDIS.server(), Telemetry.class, Shop.class)
                        .properties("redtier.queues.mail.workers=1"))) {
            Shop shop = app.getBean(Shop.class);
            Telemetry telemetry = app.getBean(Telemetry.class);
            ObservationRegistry observations = app.getBean(ObservationRegistry.class);
            Redtier redtier = app.getBean(Redtier.class);
            Queue<String> mail = redtier.queue("mail", String.class);
            shop.plain("outside of a trace");

            String trace = Observation.createNotStarted("request", observations).observe(() -> {
                shop.plain("secret");
                shop.plain("secret");
                assertThatThrownBy(() -> shop.failing("other secret")).hasMessageContaining("no row");
                shop.pay();
                mail.add("secret");
                return traceId();
            });
            try (Workers workers = mail.work(job -> {})) {
                eventually().until(() -> telemetry.exported.getFinishedSpanItems().stream()
                        .anyMatch(span -> span.getName().equals("process mail")));
            }

            List<SpanData> spans = telemetry.exported.getFinishedSpanItems();
            assertThat(spans).extracting(SpanData::getTraceId).containsOnly(trace);
            assertThat(spans)
                    .extracting(TracingIT::summary)
                    .containsExactlyInAnyOrder(
                            "INTERNAL request",
                            "INTERNAL cache get a miss",
                            "INTERNAL cache load a",
                            "INTERNAL cache get a hit",
                            "INTERNAL cache load a ERROR",
                            "INTERNAL cache get a ERROR",
                            "INTERNAL lock acquire order",
                            "INTERNAL limit check once",
                            "PRODUCER send mail",
                            "CONSUMER process mail");
            assertThat(spans.toString()).doesNotContain("secret");
            assertThat(telemetry.timers.getMetersAsString()).contains("request").doesNotContain("redtier");

            List<CompletableFuture<Boolean>> own = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                String key = "key-" + i;
                Observation request = Observation.createNotStarted("request", observations);
                request.observe(() -> {
                    String expected = traceId();
                    own.add(redtier.asyncCache("a", String.class)
                            .get(key, same -> CompletableFuture.completedFuture(traceId()))
                            .thenApply(loaded -> loaded.value().equals(expected)
                                    && traceId().equals(expected)
                                    && request.equals(observations.getCurrentObservation()))
                            .toCompletableFuture());
                });
            }
            eventually().until(() -> own.stream().allMatch(CompletableFuture::isDone));
            assertThat(own).allMatch(CompletableFuture::join);
        }
    }

    @Test
    void aCallerOutsideAnyTraceDoesNotJoinTheTraceOfTheCompletingThread() {
        try (ConfigurableApplicationContext app =
                Applications.start(Applications.builder(REDIS.server(), Telemetry.class))) {
            ObservationRegistry observations = app.getBean(ObservationRegistry.class);
            CompletableFuture<String> row = new CompletableFuture<>();
            CompletableFuture<String> seen = app.getBean(Redtier.class)
                    .internals()
                    .traced()
                    .stage(row)
                    .thenApply(value -> {
                        Observation current = observations.getCurrentObservation();
                        return traceId() + " "
                                + (current == null ? null : current.getContext().getName());
                    })
                    .toCompletableFuture();

            Observation other = Observation.createNotStarted("other request", observations);
            other.observe(() -> {
                String trace = traceId();
                row.complete("value");
                assertThat(traceId()).isEqualTo(trace);
                assertThat(observations.getCurrentObservation()).isSameAs(other);
            });

            assertThat(seen.join()).startsWith("0".repeat(32)).doesNotContain("other request");
        }
    }

    private static String summary(SpanData span) {
        String result = span.getAttributes().get(stringKey("redtier.cache.result"));
        boolean failed = span.getAttributes().get(stringKey("error.type")) != null;
        return span.getKind() + " " + span.getName() + (result == null ? "" : " " + result) + (failed ? " ERROR" : "");
    }
}
