package io.redtier.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Limits with excluded paths, with statuses, and for checks by name. */
class CountedRequestsIT {
    private static final String RATE = "'rate': {'limit': 5, 'window': '24h'}";
    private static final String FIVE = "'algorithm': 'FixedWindow', " + RATE;

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static Redtier redtier(String limits) {
        Redtier redtier = Instances.patient()
                .document(Documents.document(Documents.standalone(REDIS.server().address()), Documents.limits(limits)))
                .build();
        Instances.awaitConnected(redtier);
        return redtier;
    }

    private static RequestAttributes get(String raw) {
        return RequestAttributes.builder()
                .method("GET")
                .rawPath(raw)
                .path(URI.create(raw).normalize().getPath())
                .build();
    }

    @Test
    void aPathIsExcludedOnlyIfEveryReadingAgrees() {
        try (Redtier redtier = redtier("{'all': {" + FIVE + ", 'when': {'notPaths': ['/Static/**', '/**/*.css']}}}")) {
            ProxyRateLimiter limiter = redtier.internals().limiter();
            assertThat(List.of("/Static/a", "/Static/a%20b", "/Static/a%2Fb", "/Static/a/../b;v=1", "/a/b.css"))
                    .allMatch(path -> !limiter.isLimited(get(path))
                            && limiter.check(get(path)).limits().isEmpty());
            assertThat(List.of(
                            "/api",
                            "/static/a",
                            "/%53tatic/a",
                            "/Static/../api",
                            "/api/../Static/a",
                            "/Static/..%2Fapi",
                            "/Static/%2E%2E/api",
                            "/Static/..;/api",
                            "/Static/..%5Capi",
                            "/Static%2Fa",
                            "/api;.css",
                            "/Static" + "/.".repeat(300)))
                    .allMatch(path -> limiter.isLimited(get(path))
                            && limiter.check(get(path)).limits().size() == 1);
        }
    }

    @Test
    void aTrailingSlashMustAgreeWithTheExcludedPath() {
        try (Redtier redtier =
                redtier("{'all': {" + FIVE + ", 'when': {'notPaths': ['/', '/health', '/docs/', '/static/**']}}}")) {
            assertThat(List.of("/", "/health", "/docs/", "/static/", "/static/a/"))
                    .noneMatch(path -> redtier.internals().limiter().isLimited(get(path)));
            assertThat(List.of("/health/", "/health//", "/docs", "/docs//"))
                    .allMatch(path -> redtier.internals().limiter().isLimited(get(path)));
        }
    }

    @Test
    void aLimitForChecksByNameCountsNoRequest() {
        try (Redtier redtier = redtier("{'exports': {" + FIVE + ", 'when': {'byNameOnly': true}}}")) {
            assertThat(redtier.internals().limiter().isLimited(get("/"))).isFalse();
            assertThat(redtier.internals().limiter().check(get("/")).limits()).isEmpty();
            assertThat(redtier.internals().limiter().check("exports", "acme", 5).allowed())
                    .isTrue();
            assertThat(redtier.internals().limiter().check("exports", "acme", 1).allowed())
                    .isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'FixedWindow', " + RATE,
                "'SlidingWindowLog', " + RATE,
                "'SlidingWindowCounter', " + RATE,
                "'TokenBucket', " + RATE,
                "'LeakyBucket', " + RATE,
                "'CalendarWindow', 'rate': {'limit': 5}, 'calendar': {'period': 'Month'}"
            })
    void fiveOfAHundredParallelLoginsPassAndOnlySuccessIsRefunded(String algorithm) {
        try (Redtier redtier = redtier("{'logins': {'algorithm': " + algorithm + ", 'when': {'statuses': [401]}}}")) {
            List<CompletableFuture<Decision>> checks = Stream.generate(
                            () -> redtier.asyncLimiter().check(get("/login")).toCompletableFuture())
                    .limit(100)
                    .toList();
            List<Decision> passed = checks.stream()
                    .map(CompletableFuture::join)
                    .filter(Decision::allowed)
                    .toList();
            assertThat(passed).hasSize(5);

            respond(redtier, passed.get(0), 401, 200);
            respond(redtier, passed.get(1));
            assertThat(redtier.internals().limiter().peek(get("/login")).allowed())
                    .isFalse();
            respond(redtier, passed.get(2), 200, 200);
            assertThat(redtier.internals().limiter().check(get("/login")).allowed())
                    .isTrue();
            assertThat(redtier.internals().limiter().check(get("/login")).allowed())
                    .isFalse();
        }
    }

    @Test
    void aRefundLeavesOtherLimitsCounted() {
        try (Redtier redtier =
                redtier("{'any': {" + FIVE + "}, 'failed': {" + FIVE + ", 'when': {'statuses': [401]}}}")) {
            respond(redtier, redtier.internals().limiter().check(get("/")), 200);
            assertThat(redtier.internals().limiter().check(get("/")).limits())
                    .extracting(Decision.Limit::remaining)
                    .containsExactly(3L, 4L);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TokenBucket", "LeakyBucket"})
    void aSlowResponseDoesNotRefundTheTokenOfALaterRequest(String algorithm) throws InterruptedException {
        try (Redtier redtier = redtier("{'slow': {'algorithm': '" + algorithm
                + "', 'rate': {'limit': 1, 'window': '500ms'}, 'when': {'statuses': [401]}}}")) {
            ProxyRateLimiter limiter = redtier.internals().limiter();
            AdmittedRequest slow = limiter.track(limiter.check(get("/"))).orElseThrow();
            Thread.sleep(550);
            long refilled = System.nanoTime() + Duration.ofMillis(490).toNanos();
            respond(redtier, limiter.check(get("/")), 401);

            slow.responded(200);
            slow.finish().toCompletableFuture().join();

            assertThat(limiter.peek(get("/")).allowed() && System.nanoTime() - refilled < 0)
                    .as("allowed before the bucket has refilled")
                    .isFalse();
        }
    }

    private static void respond(Redtier redtier, Decision decision, int... statuses) {
        AdmittedRequest request = redtier.internals().limiter().track(decision).orElseThrow();
        for (int status : statuses) {
            request.responded(status);
        }
        request.finish().toCompletableFuture().join();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'algorithm': 'Concurrency', 'rate': {'limit': 1}, 'when': {'statuses': [401]}",
                "'algorithm': 'LeakyBucket', 'rate': {'limit': 1, 'window': '1s', 'queueSize': 1}, 'when': {'statuses': [401]}",
                FIVE + ", 'reservation': {}, 'when': {'statuses': [401]}",
                FIVE + ", 'responseCost': {'header': 'X-Cost'}, 'when': {'statuses': [401]}",
                FIVE + ", 'when': {'statuses': [401], 'byNameOnly': true}",
                FIVE + ", 'when': {'statuses': [40]}",
                FIVE + ", 'when': {'notPaths': ['static']}"
            })
    void rejectsConditionsThatCannotWork(String limit) {
        assertThatThrownBy(() -> Documents.limits("{'a': {" + limit + "}}")).hasMessageContaining("limits.a.when.");
    }
}
