package io.redtier.operator.usage.eviction;

import static io.redtier.testredis.Waits.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.connection.NodeConnector;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.leaderelection.Fence;
import io.redtier.operator.usage.ClusterSampler.Primaries;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.Storage;
import io.redtier.runtime.document.CacheEntryBuilder;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import io.redtier.runtime.protocol.InfoReply;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.RedisServers.Server;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.params.RestoreParams;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.util.JedisClusterCRC16;

class EvictionIT {

    private static final String VALUE = '"' + "x".repeat(10_000) + '"';
    private static final long HOUR = 3_600_000;

    private final RedisServers servers = new RedisServers();
    private final FixedScope scope = new FixedScope("products", "hashes", "packed", "tagged", "near", "purged");
    private Server server = servers.primary();
    private Jedis redis = server.connect();

    record Product(String name) {}

    @AfterEach
    void stop() throws IOException {
        redis.close();
        servers.close();
    }

    @Test
    void evictsTheLeastRecentlyUsedValuesWithoutResettingIdleTimes() {
        store("products:{cold", 500, 1000);
        store("products:{hot", 500, 100);
        long max = fillTo(0.95);

        evictor().round();

        assertThat(used()).isBetween((long) (0.85 * max), (long) (0.9 * max));
        assertThat(redis.keys("*hot*")).hasSize(500);
        assertThat(redis.keys("*cold*")).hasSize(500 - scope.evicted.get());
        assertThat(redis.keys("*")).allMatch(key -> redis.objectIdletime(key) >= 100);
    }

    /** With 30,000 sessions, most samples of 100 keys have no page. */
    @ParameterizedTest
    @ValueSource(ints = {250, 30_000})
    void aFloodOfPagesEvictsNothingOfASmallColdCache(int sessions) {
        storeSessions(sessions);
        NodeEvictor evictor = evictor();
        storePages("first", 400);
        long max = fillTo(0.85);

        for (int flood = 0; flood < 10; flood++) {
            storePages("flood" + flood, 40);
            for (int round = 0; round < 3; round++) {
                evictor.round();
            }
            assertThat(used()).isLessThan((long) (0.9 * max));
        }

        assertThat(scope.evicted).hasValueGreaterThan(350);
        assertThat(redis.keys("shop:near:*")).hasSize(sessions);
    }

    @Test
    void aColdCacheShrinksUntilItIsSmall() {
        store("near:{", 600, 1000);
        store("products:{first", 400, 0);
        fillTo(0.85);
        NodeEvictor evictor = evictor();

        for (int flood = 0; flood < 30; flood++) {
            store("products:{" + flood + "-", 30, 0);
            evictor.round();
        }

        // A fifth of about 1,000 values. Until the next measurement, 5% of the memory and one batch of 20 can be
        // deleted.
        assertThat(redis.keys("shop:near:*")).hasSizeBetween(110, 230);
    }

    @Test
    void aSmallCacheLosesItsPurgedValuesFirst() {
        store("products:{", 900, 1000);
        store("purged:{old", 50, 100);
        store("purged:{new", 50, 10);
        redis.set(KeySchema.generationCopyKey("shop:", "purged"), (System.currentTimeMillis() - 50_000) + "000");
        fillTo(0.95);

        evictor().round();

        assertThat(redis.keys("*old*")).hasSizeLessThan(45);
        assertThat(redis.keys("*new*")).hasSize(50);
    }

    @Test
    void aSmallCacheIsEvictedIfTheLargeOneHasNoValues() {
        IntStream.range(0, 20).forEach(i -> redis.set("shop:products:{without-ttl" + i + "}", VALUE));
        store("near:{", 1, 100);
        redis.configSet("maxmemory", "1");
        NodeEvictor evictor = evictor();

        IntStream.range(0, 3).forEach(round -> evictor.round());

        assertThat(redis.keys("shop:near:*")).isEmpty();
    }

    @Test
    void countsEveryCommandThatRedisRunsForIt() {
        store("products:{", 500, 1000);
        IntStream.range(0, 50).forEach(i -> redis.set("shop:products:{kept" + i + "}", "1"));
        IntStream.range(0, 50).forEach(i -> setIdle("shop:products:{kept" + i + "}", 2000));
        fillTo(0.99);
        AtomicLong counted = new AtomicLong();
        long before = InfoReply.parse(redis.info("stats")).number("total_commands_processed");

        new NodeEvictor(redis, scope, new ConcurrentHashMap<>(), counted::addAndGet).round();

        long after = InfoReply.parse(redis.info("stats")).number("total_commands_processed");
        assertThat(scope.evicted).hasPositiveValue();
        assertThat(counted).as("all but the first INFO").hasValue(after - before - 1);
    }

    @Test
    void evictsThePathVersionOfALoadButNeverThatOfAWrite() {
        // CBOR: the length of the version, and its prefix.
        Map.of("load", "\054initial-", "write", "\055optional-", "older", "\044")
                .forEach((path, prefix) -> redis.set(
                        ("shop:products:{#/" + path + "}").getBytes(StandardCharsets.ISO_8859_1),
                        ("\277fstatus\000dmarkx" + prefix + UUID.randomUUID() + "\377")
                                .getBytes(StandardCharsets.ISO_8859_1),
                        SetParams.setParams().px(HOUR)));
        // Every round tries all purged keys.
        redis.set(KeySchema.generationCopyKey("shop:", "products"), (System.currentTimeMillis() + HOUR) + "000");
        redis.configSet("maxmemory", "1");

        evictor().round();

        assertThat(redis.keys("*#*")).containsOnly("shop:products:{#/write}", "shop:products:{#/older}");
        assertThat(scope.evicted).hasValue(0);
    }

    @Test
    void evictsPurgedValuesBeforeColderOnes() {
        store("products:{", 400, 1000);
        store("purged:{old", 400, 100);
        store("purged:{new", 200, 0);
        redis.set(KeySchema.generationCopyKey("shop:", "purged"), (System.currentTimeMillis() - 50_000) + "000");
        fillTo(0.95);

        evictor().round();

        assertThat(scope.evicted).hasPositiveValue();
        assertThat(redis.keys("*old*")).hasSize(400 - scope.evicted.get());
    }

    @Test
    void evictsEveryFormatOfTheLibraryButNoOtherDataWithTheSameNames() {
        try (Redtier redtier = library()) {
            eventually().until(() -> redtier.health().clusters(), seen -> !seen.containsValue(false));
            redtier.cache("purged", Product.class).invalidateAll();
            for (EvictableCache cache : scope.keys().caches()) {
                assertThat(redtier.cache(cache.owner().name(), Product.class).put("value", new Product(VALUE)))
                        .isTrue();
            }
            redtier.cache("products", Long.class).put("value-number", 5L);
            redtier.cache("products", Boolean.class).put("value-flag", true);
        }
        redis.set(
                "shop:products:{value-response}".getBytes(ISO_8859_1),
                "\277fstatus\030\310".getBytes(ISO_8859_1),
                new SetParams().px(HOUR));
        // Format 2 of Spring and Quarkus: an empty stamp, the form, the label's length, the label and the body.
        String labeled = "\2" + "\0".repeat(20) + "\1\24" + "x".repeat(30);
        redis.set("shop:products:{value-labeled}", labeled, new SetParams().px(HOUR));
        assertThat(redis.keys("*{value*")).hasSize(10);
        redis.incr("shop:products:{data-counter}");
        redis.hincrBy("shop:products:{data-counters}", "a", 1);
        redis.setbit("shop:products:{data-bitmap}", 7, true);
        redis.setbit("shop:products:{data-bitmap}", 999, true);
        redis.pfadd("shop:products:{data-visitors}", "a");
        redis.zadd("shop:products:{data-ranking}", 1, "a");
        redis.lpush("shop:products:{data-list}", VALUE);
        redis.set("shop:products:{data-lock}", "2:" + UUID.randomUUID());
        redis.keys("*{data*").forEach(key -> redis.pexpire(key, HOUR));
        redis.set("shop:products:{data-without-ttl}", VALUE);
        // The kept keys are the coldest, and must not hide the values.
        redis.keys("*{data*").forEach(key -> setIdle(key, 1000));
        redis.keys("*{value*").forEach(key -> setIdle(key, 100));
        redis.configSet("maxmemory", "1");

        NodeEvictor evictor = evictor();
        IntStream.range(0, 30).forEach(round -> evictor.round());

        assertThat(redis.keys("*{value*")).isEmpty();
        assertThat(redis.keys("*{data*")).hasSize(8);
        assertThat(evictor.problem().orElseThrow()).contains("other content");
    }

    @Test
    @NeedsServers
    void evictsOnOtherServers() {
        for (String program : RedisServers.others()) {
            use(servers.primaryOf(program));
            evictsEveryFormatOfTheLibraryButNoOtherDataWithTheSameNames();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"read", "replaced", "protected"})
    void keepsAValueThatChangesAfterItsInspection(String change) {
        store("products:{", 1, change.equals("replaced") ? 0 : 100);
        redis.configSet("maxmemory", "1");
        try (Jedis app = server.connect()) {
            scope.beforeDeletion = () -> {
                app.configSet("maxmemory", "0");
                return switch (change) {
                    case "read" -> app.get("shop:products:{0}") != null;
                    case "replaced" -> app.set("shop:products:{0}", VALUE, new SetParams().px(2 * HOUR)) != null;
                    default -> false;
                };
            };
            evictor().round();
        }

        assertThat(redis.configGet("maxmemory")).containsValue("0");
        assertThat(redis.dbSize()).isOne();
    }

    @Test
    void restsWhileNothingIsEvictable() {
        redis.eval("for i = 1, 8000 do redis.call('SET', 'foreign:' .. i, i) end");
        redis.configSet("maxmemory", "1");
        NodeEvictor evictor = evictor();

        assertThat(evictor.round()).isEqualTo(Headroom.LONGEST_PAUSE);
        assertThat(evictor.round()).isEqualTo(NodeEvictor.STALLED_PAUSE);
        assertThat(evictor.problem()).contains("no evictable value is left");
    }

    @Test
    void evictsOnAReplicaOnlyAfterItsPromotion() {
        store("products:{", 10, 100);
        redis.configSet("maxmemory", "1");
        Server hanging = servers.primary();
        hanging.suspend();
        redis.replicaof("127.0.0.1", hanging.port());
        NodeEvictor evictor = evictor();

        evictor.round();
        assertThat(redis.dbSize()).isEqualTo(10);

        redis.replicaofNoOne();
        evictor.round();
        assertThat(redis.dbSize()).isLessThan(10);
    }

    @Test
    void skipsTheKeysOfASlotThatMigratesAway() {
        use(servers.clusterNode());
        Server target = servers.clusterNode();
        redis.clusterAddSlotsRange(0, 16383);
        redis.clusterMeet("127.0.0.1", target.port());
        try (Jedis other = target.connect();
                Jedis mover = server.connect()) {
            eventually()
                    .until(() -> redis.clusterInfo().contains("cluster_state:ok")
                            && redis.clusterNodes().contains(other.clusterMyId()));
            store("products:{", 9, 100);
            store("products:{moving", 1, 1000);
            redis.clusterSetSlotMigrating(JedisClusterCRC16.getSlot("moving0"), other.clusterMyId());
            redis.configSet("maxmemory", "1");
            scope.beforeDeletion = () -> {
                mover.keys("*moving*").forEach(mover::del);
                return true;
            };

            evictor().round();
        }

        assertThat(scope.evicted).hasValue(1);
    }

    @Test
    void aHangingPrimaryDelaysNoOtherAndALostConnectionIsOpenedAgain() {
        Server hanging = servers.primary();
        hanging.suspend();
        store("products:{", 10, 100);
        List<String> addresses = List.of(hanging.address(), server.address());
        ExecutorService workers = Executors.newCachedThreadPool();
        ClusterEvictor evictor = new ClusterEvictor(
                new NodeConnector(Duration.ofHours(1), Duration.ofHours(1), Fence.open()),
                () -> Optional.of(new Primaries(addresses, null, null, Transport.PLAIN)),
                scope,
                workers);
        try {
            evictor.follow(addresses);
            eventually().until(() -> redis.clientList(), seen -> seen.contains("cmd=info"));
            redis.sendCommand(Command.CLIENT, "KILL", "TYPE", "normal");
            redis.configSet("maxmemory", "1");

            eventually().until(() -> scope.evicted.get(), seen -> seen > 0);
        } finally {
            evictor.follow(List.of());
            workers.shutdownNow();
        }
        eventually().until(() -> redis.clientList().lines().count(), seen -> seen == 1);
    }

    private void use(Server other) {
        redis.close();
        server = other;
        redis = other.connect();
    }

    private NodeEvictor evictor() {
        return new NodeEvictor(redis, scope, new ConcurrentHashMap<>());
    }

    private void store(String start, int count, int idleSeconds) {
        for (int i = 0; i < count; i++) {
            String key = "shop:" + start + i + "}";
            redis.set(key, VALUE, new SetParams().px(HOUR));
            setIdle(key, idleSeconds);
        }
    }

    private void storeSessions(int count) {
        redis.set("session", "{}");
        redis.eval("local value = redis.call('DUMP', 'session') for i = 1, " + count
                + " do redis.call('RESTORE', 'shop:near:{' .. i .. '}', 3600000, value, 'IDLETIME', 1000) end");
    }

    private void storePages(String name, int count) {
        String page = '"' + "x".repeat(100_000) + '"';
        IntStream.range(0, count)
                .forEach(i -> redis.set("shop:products:{" + name + "-" + i + "}", page, new SetParams().px(HOUR)));
    }

    private void setIdle(String key, int seconds) {
        redis.restore(
                key,
                Math.max(0, redis.pttl(key)),
                redis.dump(key),
                new RestoreParams().replace().idleTime(seconds));
    }

    private long used() {
        return InfoReply.parse(redis.info("memory")).usedBytes();
    }

    /** Sets and returns a maxmemory of which the data takes this share. */
    private long fillTo(double share) {
        // Redis would allocate a histogram for each new command.
        redis.configSet("latency-tracking", "no");
        long max = (long) (used() / share);
        redis.configSet("maxmemory", Long.toString(max));
        return max;
    }

    private Redtier library() {
        Map<String, CacheEntry> caches = Map.of(
                "products", cache().build(),
                "purged", cache().build(),
                "hashes",
                        cache().storage(new Storage(Storage.Format.Hash, 1 << 20, null))
                                .build(),
                "packed",
                        cache().storage(new Storage(Storage.Format.Json, 1 << 20, 1024L))
                                .build(),
                "tagged", cache().tags(new CacheEntry.Tags(true, false)).build(),
                "near",
                        cache().nearCache(new CacheEntry.NearCache(true, 10, Duration.ofMinutes(1)))
                                .build());
        ClusterEntry cluster =
                new ClusterEntry(ClusterEntry.Mode.Standalone, List.of(server.address()), null, false, "");
        return Redtier.builder()
                .document(PolicyDocument.of(
                        new Workload("shop", "Deployment", "catalog"),
                        Map.of("shop/redis", cluster),
                        caches,
                        Map.of(),
                        Map.of()))
                .commandTimeout(Duration.ofSeconds(10))
                .build();
    }

    private static CacheEntryBuilder cache() {
        return CacheEntry.builder("shop/redis", "shop:", Duration.ofHours(1)).policy("shop/catalog");
    }
}
