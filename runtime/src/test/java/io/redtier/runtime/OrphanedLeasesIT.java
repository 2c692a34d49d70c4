package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.ReplyLoss;
import io.redtier.runtime.testing.RoundTrips;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.params.ClientKillParams;
import redis.clients.jedis.params.SetParams;

/** Load leases that their owner could not end. No lease expires during a test. */
@Timeout(300)
class OrphanedLeasesIT {
    private static final String VALUE = KeySchema.cacheKey("catalog:", "products", "tea");
    private static final String LEASE = KeySchema.leaseKey(VALUE);
    private static final String POLICY = """
            "ttl": "1h", "stampedeProtection": {"lease": "1h", "maxWait": "2s"}""";
    private static final String WRITE_THROUGH = POLICY + ", \"strategy\": \"WriteThrough\"";

    private final RedisServers servers = new RedisServers();
    private final RedisServers.Server server = servers.primary();
    private final Jedis redis = server.connect();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private Redtier redtier;

    enum Path {
        BLOCKING,
        ASYNC,
        BULK
    }

    @AfterEach
    void stop() throws IOException {
        redtier.close();
        redis.close();
        servers.close();
    }

    private void start(String address, String policy) {
        start(Instances.patient(), address, policy);
    }

    private void start(Redtier.Builder builder, String address, String policy) {
        redtier = builder.meterRegistry(meters)
                .document(Documents.cacheDocument(address, policy))
                .build();
        Instances.awaitConnected(redtier);
        eventually().until(() -> cache().get("warm", key -> "lamp").isHit());
    }

    private static Redtier.Builder shortTimeout() {
        return Redtier.builder().commandTimeout(Duration.ofSeconds(1));
    }

    private Cache<String> cache() {
        return redtier.cache("products", String.class);
    }

    private Lookup<String> read(Path path, Supplier<String> origin) {
        return switch (path) {
            case BLOCKING -> cache().get("tea", key -> origin.get());
            case ASYNC ->
                readAsync("tea", () -> CompletableFuture.completedFuture(origin.get()))
                        .join();
            case BULK ->
                cache().getAll(List.of("tea"), keys -> Map.of("tea", origin.get()))
                        .get("tea");
        };
    }

    private CompletableFuture<Lookup<String>> readAsync(String key, Supplier<CompletableFuture<String>> origin) {
        return redtier.asyncCache("products", String.class)
                .get(key, same -> origin.get())
                .toCompletableFuture();
    }

    private void rejectWrites(boolean reject) {
        redis.configSet("min-replicas-to-write", reject ? "1" : "0");
    }

    private void assertAnotherInstanceStores() {
        eventually("the lease is released").until(() -> !redis.exists(LEASE));
        try (Redtier other = Instances.withProducts(server, POLICY)) {
            assertThat(other.cache("products", String.class).get("tea", key -> "new"))
                    .isEqualTo(new Lookup<>("new", Source.LOADED));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aLoadThatEndsDuringThePauseOfASwitchoverReleasesItsLeaseAfterwards(Path path) {
        start(shortTimeout(), server.address(), POLICY);
        read(path, () -> redis.clientPause(60_000, ClientPauseMode.WRITE));
        assertThat(redis.exists(LEASE)).isTrue();

        redis.clientKill(new ClientKillParams().type(ClientType.NORMAL).skipMe(ClientKillParams.SkipMe.YES));
        redis.clientUnpause();

        assertAnotherInstanceStores();
    }

    @ParameterizedTest
    @EnumSource
    void aLoadThatFailsDuringAnOutageReleasesItsLeaseAfterwards(Path path) {
        start(server.address(), POLICY);
        assertThatThrownBy(() -> read(path, () -> {
                    rejectWrites(true);
                    throw new IllegalStateException("no database");
                }))
                .hasMessageContaining("no database");
        eventually("the release is repeated")
                .until(() -> redis.info("errorstats").matches("(?s).*NOREPLICAS:count=([4-9]|\\d\\d).*"));
        assertThat(redis.exists(LEASE)).isTrue();

        rejectWrites(false);

        assertAnotherInstanceStores();
    }

    @ParameterizedTest
    @EnumSource
    void aLeaseIsReleasedIfTheReplyThatGrantsItIsLost(Path path) throws IOException {
        try (ReplyLoss proxy = new ReplyLoss(server, LEASE)) {
            start(shortTimeout(), proxy.address(), POLICY);
            proxy.loseEvery(1);
            assertThat(read(path, () -> "green").source()).isEqualTo(Source.BYPASS);
            proxy.loseEvery(Integer.MAX_VALUE);

            assertAnotherInstanceStores();
        }
    }

    @Test
    void aCallerThatWaitsForTheLoadLimitReleasesItsLeaseIfAnotherFindsRedisUnavailable() throws IOException {
        try (ReplyLoss proxy = new ReplyLoss(server, LEASE)) {
            start(shortTimeout(), proxy.address(), POLICY + """
                    , "loadLimit": {"maxConcurrent": 1, "maxQueued": 8, "queueTimeout": "30s"}""");
            CompletableFuture<String> origin = new CompletableFuture<>();
            CompletableFuture<String> started = new CompletableFuture<>();
            var running = readAsync("slow", () -> {
                started.complete("");
                return origin;
            });
            started.join();
            var holder = readAsync("tea", () -> origin);
            eventually().until(() -> redis.exists(LEASE));
            proxy.loseEvery(1);
            var second = readAsync("tea", () -> origin);
            eventually().until(() -> meters.find("redtier.redis.errors").counter() != null);
            proxy.loseEvery(Integer.MAX_VALUE);

            assertAnotherInstanceStores();
            origin.complete("green");
            CompletableFuture.allOf(running, holder, second).join();
        }
    }

    @Test
    void manyMissesDuringAnOutageLeaveMemoryForTheReleaseOfAGrantedLease() {
        start(server.address(), POLICY);
        List<String> others = IntStream.range(0, 25_000)
                .mapToObj(i -> Integer.toString(i, 36))
                .toList();
        read(Path.BLOCKING, () -> {
            redis.aclSetUser("default", "-@scripting");
            cache().getAll(others, keys -> Map.of());
            return "green";
        });
        assertThat(redis.exists(LEASE)).isTrue();

        redis.aclSetUser("default", "+@all");

        assertAnotherInstanceStores();
    }

    @Test
    void aWriteThroughThatEndsDuringAnOutageAllowsLoadsAfterwards() {
        start(server.address(), WRITE_THROUGH);
        assertThat(cache().put("tea", "green", (key, value) -> rejectWrites(true)))
                .isFalse();
        assertThat(redis.exists(LEASE)).isTrue();

        rejectWrites(false);

        assertAnotherInstanceStores();
    }

    @Test
    void aLateReleaseKeepsAValueThatWasWrittenSince() {
        start(server.address(), WRITE_THROUGH);
        cache().put("tea", "green", (key, value) -> rejectWrites(true));
        long scripts = RoundTrips.scripts(server);
        rejectWrites(false);
        assertThat(cache().put("tea", "black")).isTrue();

        eventually().during(Duration.ofSeconds(1)).until(() -> !redis.exists(LEASE));
        eventually("the put and two releases").until(() -> RoundTrips.scripts(server) - scripts, count -> count >= 3);
        assertThat(read(Path.BLOCKING, () -> "loaded")).isEqualTo(new Lookup<>("black", Source.HIT));
    }

    @Test
    void aLateReleaseKeepsTheLeaseOfAnotherWriter() {
        start(server.address(), WRITE_THROUGH);
        try (Redtier other = Instances.withProducts(server, WRITE_THROUGH)) {
            other.cache("products", String.class).put("tea", "black", (key, value) -> {
                String writer = redis.get(LEASE).substring("w1:".length());
                cache().put("tea", "green", (sameKey, otherValue) -> rejectWrites(true));
                long scripts = RoundTrips.scripts(server);
                rejectWrites(false);
                eventually("two releases").until(() -> RoundTrips.scripts(server) - scripts, count -> count >= 2);
                eventually().during(Duration.ofSeconds(1)).until(() -> redis.get(LEASE), ("w0:" + writer)::equals);
                assertThat(redis.pttl(LEASE)).isPositive();
            });
        }
        assertAnotherInstanceStores();
    }

    @ParameterizedTest
    @EnumSource
    void callersWaitOnlyOnceForTheLeaseOfAnInstanceThatDied(Path path) {
        start(server.address(), POLICY);
        redis.set(LEASE, "l-dead", new SetParams().ex(100));
        assertThat(millisToRead(path)).isGreaterThanOrEqualTo(2000);

        assertThat(millisToRead(path)).isLessThan(2000);
        assertThat(millisToRead(path)).isLessThan(2000);
    }

    private long millisToRead(Path path) {
        long start = System.nanoTime();
        assertThat(read(path, () -> "green")).isEqualTo(new Lookup<>("green", Source.BYPASS));
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }

    @Test
    void aWarmUpDoesNotTakeItsOwnLeaseForThatOfAnotherInstance() throws Exception {
        start(server.address(), POLICY + ", \"warmUp\": {\"limit\": 10}");
        CompletableFuture<Void> firstAttempt = new CompletableFuture<>();
        WarmUpKeys keys = limit -> List.of("tea");
        CompletableFuture<WarmUp> warmUp = cache().warmUp(keys, missing -> {
            if (!firstAttempt.isDone()) {
                rejectWrites(true);
                firstAttempt.complete(null);
            }
            return Map.of("tea", "green");
        });
        firstAttempt.get();
        eventually().until(() -> redis.info("errorstats").matches("(?s).*NOREPLICAS:count=([3-9]|\\d\\d).*"));
        rejectWrites(false);

        assertThat(warmUp.get().outcome()).isEqualTo(WarmUp.Outcome.DONE);
        assertThat(redis.exists(VALUE)).isTrue();
    }
}
