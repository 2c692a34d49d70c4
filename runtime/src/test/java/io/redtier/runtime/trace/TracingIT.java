package io.redtier.runtime.trace;

import static io.opentelemetry.api.common.AttributeKey.stringKey;
import static io.redtier.testredis.Waits.eventually;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.redtier.runtime.AsyncCache;
import io.redtier.runtime.Cache;
import io.redtier.runtime.CacheLoadException;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.NewJob;
import io.redtier.runtime.Queue;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.RedtierTracing;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.Workers;
import io.redtier.runtime.testing.FirstFormatQueue;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/** The library with the OpenTelemetry SDK. Every key, subject and ID contains "secret", which no span may show. */
@Timeout(300)
class TracingIT {
    private static final String QUEUE = "app:queue:{mail}";

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final InMemorySpanExporter exported = InMemorySpanExporter.create();
    private final OpenTelemetrySdk sdk = OpenTelemetrySdk.builder()
            .setTracerProvider(SdkTracerProvider.builder()
                    .addSpanProcessor(SimpleSpanProcessor.create(exported))
                    .build())
            .build();
    private Redtier redtier;

    @BeforeEach
    void build() {
        redtier = Instances.patient()
                .tracing(RedtierTracing.of(sdk))
                .declaredPolicies(Map.ofEntries(
                        entry("redtier.redis.address", REDIS.server().address()),
                        entry("redtier.redis.key-prefix", "app:"),
                        entry("redtier.caches.products.ttl", "1h"),
                        entry("redtier.locks.order.lease", "30s"),
                        entry("redtier.locks.order.max-wait", "1m"),
                        entry("redtier.queues.mail.max-attempts", "2"),
                        entry("redtier.queues.mail.backoff.initial", "100ms"),
                        entry("redtier.limits.once.algorithm", "sliding-window-log"),
                        entry("redtier.limits.once.rate.limit", "1"),
                        entry("redtier.limits.once.rate.window", "1h"),
                        entry("redtier.limits.once.key", "principal"),
                        entry("redtier.limits.once.when.paths", "/limited")))
                .build();
        Instances.awaitConnected(redtier);
    }

    @AfterEach
    void noSpanShowsAKey() {
        redtier.close();
        assertThat(spans().toString()).doesNotContain("secret");
    }

    private Span request() {
        return sdk.getTracer("shop").spanBuilder("request").setNoParent().startSpan();
    }

    private List<SpanData> spans() {
        return exported.getFinishedSpanItems();
    }

    private List<SpanData> spans(String name) {
        return spans().stream().filter(span -> span.getName().equals(name)).toList();
    }

    private List<String> attribute(String name, String attribute) {
        return spans(name).stream()
                .map(span -> span.getAttributes().get(stringKey(attribute)))
                .toList();
    }

    @Test
    void readsLoadsLocksAndDecisionsAreChildrenOfTheRequest() {
        Cache<String> products = redtier.cache("products", String.class);
        Span request = request();
        String loadedIn;
        try (Scope scope = request.makeCurrent()) {
            loadedIn = products.get(
                            "secret", key -> Span.current().getSpanContext().getSpanId())
                    .value();
            products.withTtl(Duration.ofMinutes(1)).get("secret", key -> "again");
            try (LockHandle held = redtier.lock("order").acquire("secret")) {
                assertThat(redtier.lock("order").tryAcquire("secret")).isEmpty();
            }
            redtier.limiter().check("once", "secret", 1);
            redtier.limiter().withPermits().check("once", "secret", 1);
            redtier.limiter().check(RequestAttributes.builder().path("/free").build());
        }

        assertThat(attribute("cache get products", "redtier.cache.result")).containsExactly("miss", "hit");
        assertThat(attribute("lock acquire order", "redtier.lock.result")).containsExactly("acquired", "contended");
        assertThat(attribute("limit check once", "redtier.limit.result")).containsExactly("allowed", "rejected");
        SpanData load = spans("cache load products").get(0);
        assertThat(load.getSpanId()).isEqualTo(loadedIn);
        assertThat(load.getParentSpanId())
                .isEqualTo(spans("cache get products").get(0).getSpanId());
        assertThat(spans())
                .filteredOn(span -> !span.equals(load))
                .hasSize(6)
                .allMatch(span -> span.getParentSpanContext().equals(request.getSpanContext()));
    }

    @Test
    void aFailureIsRecordedWithoutItsMessage() {
        Cache<String> products = redtier.cache("products", String.class);
        try (Scope scope = request().makeCurrent()) {
            assertThatThrownBy(() -> products.get("secret", key -> {
                        throw new IOException("no row " + key);
                    }))
                    .isInstanceOf(CacheLoadException.class);
        }

        assertThat(attribute("cache load products", "error.type")).containsExactly(IOException.class.getName());
        assertThat(spans()).hasSize(2).allMatch(span -> span.getStatus().getStatusCode() == StatusCode.ERROR);
    }

    @Test
    void callsOutsideASampledTraceGetNoSpanAndKeepTheirContext() {
        SpanContext unsampled =
                SpanContext.create("1".repeat(32), "2".repeat(16), TraceFlags.getDefault(), TraceState.getDefault());
        redtier.cache("products", String.class).get("secret-1", key -> "value");
        CompletionStage<String> loadedIn;
        try (Scope scope = Span.wrap(unsampled).makeCurrent()) {
            redtier.queue("mail", String.class).add(NewJob.of("payload").withId("secret"));
            loadedIn = redtier.asyncCache("products", String.class)
                    .get("secret-2", key -> CompletableFuture.completedFuture(traceId()))
                    .thenApply(lookup -> lookup.value());
        }

        assertThat(loadedIn).succeedsWithin(Waits.LIMIT).isEqualTo(unsampled.getTraceId());
        assertThat(spans()).isEmpty();
        try (Jedis redis = REDIS.server().connect()) {
            assertThat(redis.hkeys(QUEUE + ":job:secret")).contains("payload").doesNotContain("trace");
        }
    }

    private static String traceId() {
        return Span.current().getSpanContext().getTraceId();
    }

    @Test
    void aTaggerAndAnExpiryRunInTheirCallersTrace() {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        AsyncCache<String> products = redtier.asyncCache("products", String.class)
                .taggedBy((key, value) -> {
                    seen.add("tagger " + traceId());
                    return List.of("all");
                })
                .withTtl((key, value) -> {
                    seen.add("expiry " + traceId());
                    return Duration.ofMinutes(1);
                })
                .tagged("fixed");
        CompletableFuture<String> row = new CompletableFuture<>();
        Span request = request();
        CompletionStage<?> read;
        try (Scope scope = request.makeCurrent()) {
            read = products.get("secret", key -> row);
        }
        row.complete("value");

        assertThat(read).succeedsWithin(Waits.LIMIT);
        String trace = request.getSpanContext().getTraceId();
        eventually().until(seen::size, size -> size >= 2);
        assertThat(seen).containsOnly("tagger " + trace, "expiry " + trace);
    }

    @Test
    void loadersAndCallbacksOfOneBatchRunInTheirCallersTraces() {
        AsyncCache<String> products = redtier.asyncCache("products", String.class);
        ConcurrentLinkedQueue<String> wrong = new ConcurrentLinkedQueue<>();
        List<CompletableFuture<?>> all = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            String key = "secret-" + i % 100;
            try (Scope scope = request().makeCurrent()) {
                String own = traceId();
                Supplier<String> check = () -> {
                    if (!own.equals(traceId())) {
                        wrong.add(key);
                    }
                    return "value";
                };
                for (CompletionStage<?> stage : List.of(
                        products.get(key, same -> CompletableFuture.completedFuture(check.get())),
                        products.invalidate(key + "-other"),
                        redtier.asyncLimiter().check("once", key, 1),
                        redtier.asyncLock("order").acquire(key).thenAccept(LockHandle::close))) {
                    all.add(stage.thenApply(result -> check.get()).toCompletableFuture());
                }
            }
        }

        eventually().until(() -> all.stream().allMatch(CompletableFuture::isDone));
        assertThat(all).noneMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(wrong).isEmpty();
        assertThat(spans("cache get products"))
                .extracting(SpanData::getTraceId)
                .hasSize(200)
                .doesNotHaveDuplicates();
    }

    @Test
    void aCancelledWaitDoesNotTakeTheLockLater() {
        LockHandle held = redtier.lock("order").acquire("secret");
        try (Scope scope = request().makeCurrent()) {
            redtier.asyncLock("order").acquire("secret").toCompletableFuture().cancel(false);
        }
        assertThat(attribute("lock acquire order", "error.type"))
                .containsExactly("java.util.concurrent.CancellationException");
        held.close();

        eventually().until(() -> redtier.lock("order").tryAcquire("secret"), Optional::isPresent);
    }

    @Test
    void eachAttemptOfAJobLinksToTheRequestThatAddedIt() {
        Queue<String> mail = redtier.queue("mail", String.class);
        Span request = request();
        try (Scope scope = request.makeCurrent()) {
            mail.add(NewJob.of("payload").withId("secret"));
        }
        ConcurrentLinkedQueue<String> ranIn = new ConcurrentLinkedQueue<>();
        try (Workers workers = mail.work(job -> {
            ranIn.add(traceId());
            if (job.attempt() == 1) {
                throw new IOException("secret");
            }
        })) {
            eventually().until(() -> spans("process mail").size(), size -> size == 2);
        }

        SpanData send = spans("send mail").get(0);
        assertThat(send.getKind()).isEqualTo(SpanKind.PRODUCER);
        assertThat(ranIn).containsOnly(request.getSpanContext().getTraceId());
        assertThat(spans("process mail")).allSatisfy(attempt -> {
            assertThat(attempt.getKind()).isEqualTo(SpanKind.CONSUMER);
            assertThat(attempt.getParentSpanId()).isEqualTo(send.getSpanId());
            assertThat(attempt.getLinks())
                    .extracting(link -> link.getSpanContext().getSpanId())
                    .containsExactly(send.getSpanId());
        });
        assertThat(attribute("process mail", "error.type")).containsExactly(IOException.class.getName(), null);
    }

    @Test
    void jobsWithoutAValidLinkStartATrace() {
        Queue<String> mail = redtier.queue("mail", String.class);
        try (FirstFormatQueue old = new FirstFormatQueue(REDIS.server(), QUEUE);
                Jedis redis = REDIS.server().connect()) {
            old.add("unlinked", 0);
            old.add("damaged", 0);
            redis.hset(QUEUE + ":job:damaged", "trace", "00-nonsense");
        }
        try (Workers workers = mail.work(job -> {})) {
            eventually().until(() -> spans("process mail").size(), size -> size == 2);
        }

        assertThat(spans("process mail"))
                .allMatch(job ->
                        !job.getParentSpanContext().isValid() && job.getLinks().isEmpty());
    }
}
