package io.redtier.operator.usage;

import static io.redtier.operator.usage.Usages.ADS;
import static io.redtier.operator.usage.Usages.BANNERS;
import static io.redtier.operator.usage.Usages.JOBS;
import static io.redtier.operator.usage.Usages.OWNERS;
import static io.redtier.operator.usage.Usages.PRODUCTS;
import static io.redtier.operator.usage.Usages.REPORTS;
import static io.redtier.operator.usage.Usages.SHOP;
import static io.redtier.operator.usage.Usages.START;
import static io.redtier.testredis.Waits.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.redtier.crds.usage.ClusterUsageStatus;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.ServerLine;
import io.redtier.testredis.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisException;

/** Compares the estimates with what real servers report for every key. */
class NodeSamplerIT {

    private static final int UNPACED = Integer.MAX_VALUE;

    /** Writes keys whose sizes vary by a factor of 200, and returns their memory. */
    private static final String FILL = """
            local total = 0
            for i = 1, tonumber(ARGV[2]) do
              local key = ARGV[1] .. i
              redis.call('SETRANGE', key, math.floor(ARGV[3] * 200 / (1 + i % 200)), 'x')
              if ARGV[4] == 'ttl' then redis.call('EXPIRE', key, 3600) end
              total = total + redis.call('MEMORY', 'USAGE', key)
            end
            return total
            """;

    private final NodeSampler sampler = new NodeSampler();

    @TempDir
    Path directory;

    private RedisProcess server;
    private Jedis redis;

    @AfterEach
    void stop() {
        if (server != null) {
            redis.close();
            server.close();
        }
    }

    @Test
    void reportsKeysOutsideDatabaseZero() throws InterruptedException {
        start(ServerLine.REDIS_7_0);
        redis.set("ads:banners:1", "x");
        ClusterUsageStatus before = ClusterUsageStatuses.of(round(), Map.of(), null, START);
        assertThat(before.getProblem()).isNull();

        redis.move("ads:banners:1", 3);

        assertThat(ClusterUsageStatuses.of(round(), Map.of(), before, START))
                .isNotNull()
                .satisfies(status -> assertThat(status.getProblem()).startsWith("keys outside database 0"));
    }

    @Test
    @Slow
    void findsFewBigKeysAmongAMillionSmallOnesAndThenAFloodWithinOneRound() throws InterruptedException {
        start(ServerLine.REDIS_7_0, "--enable-debug-command", "yes");
        redis.sendCommand(() -> "DEBUG".getBytes(ISO_8859_1), "POPULATE", "1000000", "shop:products:{1}", "20");
        long small = 1_000_000 * redis.memoryUsage("shop:products:{1}:500000");
        // One owner has nothing but big keys, and another hides big keys among its small ones.
        long reports = fill("shop:reports:", 6, 30_000, "ttl");
        long hidden = fill("shop:products:big", 8, 60_000, "ttl");
        long unowned = fill("session:", 20_000, 100, "none");

        ClusterUsage first = round();
        assertThat(sampler.isInPass()).isTrue();
        assertThat(first.representative()).isFalse();
        assertThat(first.of(PRODUCTS).keys()).isCloseTo(1_000_000, withinPercentage(10));

        ClusterUsage usage = pass();
        assertThat(reports).isGreaterThan(usage.total().bytes() / 20);
        assertThat(usage.of(REPORTS).bytes()).isCloseTo(reports, withinPercentage(10));
        assertThat(usage.of(PRODUCTS).bytes()).isCloseTo(small + hidden, withinPercentage(10));
        assertThat(usage.of(PRODUCTS).bytesWithoutTtl()).isCloseTo(small, withinPercentage(10));
        assertThat(usage.of(Owner.NOBODY).bytes()).isCloseTo(unowned, withinPercentage(10));
        assertThat(usage.of(Owner.NOBODY).keysWithoutTtl()).isCloseTo(20_000, withinPercentage(10));
        assertThat(usage.of(REPORTS).keysWithoutTtl()).isZero();
        assertThat(usage.biggest().get(SHOP).get(0).name()).isEqualTo("shop:products:big1");

        redis.configResetStat();
        assertThat(round().owners()).isEqualTo(usage.owners());
        assertThat(redis.info("commandstats"))
                .as("unchanged data is not scanned")
                .doesNotContain("cmdstat_scan");

        long flood = fill("ads:banners:", 100_000, 5, "ttl");
        Amount noticed = round().of(BANNERS);
        assertThat(noticed.bytes()).isCloseTo(flood, withinPercentage(30));
        assertThat(noticed.minBytes()).isBetween(flood / 3, noticed.bytes());
    }

    /** Valkey scans slot by slot, and all keys of a queue are in one slot. */
    @Test
    @Slow
    @NeedsServers(ServerLine.VALKEY_8_0)
    void isNotMisledByKeysOfOneSlotInClusterMode() throws InterruptedException {
        start(ServerLine.VALKEY_8_0, "--cluster-enabled", "yes");
        redis.sendCommand(Protocol.Command.CLUSTER, "ADDSLOTSRANGE", "0", "16383");
        eventually().until(() -> redis.clusterInfo(), seen -> seen.contains("cluster_state:ok"));
        long jobs = fill("ads:queue:{jobs}:job:", 50_000, 1, "none");
        try (var pipeline = redis.pipelined()) {
            for (int i = 0; i < 50_000; i++) {
                pipeline.set("shop:products:{" + i + "}", "value");
            }
        }
        long products = 50_000 * redis.memoryUsage("shop:products:{25000}");
        pass();

        redis.del("shop:products:{1}");
        fill("other", 1, 5_000, "none");
        int rounds = 0;
        do {
            ClusterUsage usage = round();
            assertThat(usage.of(JOBS).bytes()).isCloseTo(jobs, withinPercentage(10));
            assertThat(usage.of(PRODUCTS).bytes()).isCloseTo(products, withinPercentage(10));
            rounds++;
        } while (sampler.isInPass());
        assertThat(rounds).isGreaterThan(3);
    }

    @Test
    void aFormerPrimaryInClusterModeIsNotMistakenForAnEmptyShard(@TempDir Path other) throws InterruptedException {
        start(ServerLine.REDIS_7_0, "--cluster-enabled", "yes");
        redis.sendCommand(Protocol.Command.CLUSTER, "ADDSLOTSRANGE", "0", "16383");
        eventually().until(() -> redis.clusterInfo(), seen -> seen.contains("cluster_state:ok"));
        fill("ads:banners:{1}", 100, 1, "ttl");
        assertThat(round().of(BANNERS).keys()).isEqualTo(100);

        // A node that loses all its slots to a higher epoch becomes a replica, as in a failover.
        try (RedisProcess successor = RedisProcess.withPassword(
                        ServerLine.REDIS_7_0.program(), other, "other", "--cluster-enabled", "yes");
                Jedis next = successor.connect()) {
            next.sendCommand(Protocol.Command.CLUSTER, "SET-CONFIG-EPOCH", "100");
            next.sendCommand(Protocol.Command.CLUSTER, "ADDSLOTSRANGE", "0", "16383");
            redis.configSet("cluster-announce-ip", server.host());
            next.configSet("cluster-announce-ip", successor.host());
            redis.clusterMeet(successor.host(), 6379);
            eventually().until(() -> redis.info("replication"), seen -> seen.contains("role:slave"));

            assertThatThrownBy(this::round).isInstanceOf(JedisException.class).hasMessageContaining("primary");
        }
    }

    @Test
    void namesBinaryKeysAsTextAndLeavesEvictionOrderUnchanged() throws InterruptedException {
        start(
                ServerLine.REDIS_7_0,
                "--maxmemory-policy",
                "allkeys-lfu",
                "--lfu-log-factor",
                "0",
                "--lfu-decay-time",
                "0");
        byte[] key = "ads:banners:{\u00ff\u0000\u001b[2J\n}".getBytes(ISO_8859_1);
        redis.set(key, new byte[1000]);
        long frequency = redis.objectFreq(key);

        ClusterUsage usage = round();

        assertThat(usage.biggest().get(ADS))
                .containsExactly(new SizedKey("ads:banners:{\\xff\\x00\\x1b[2J\\x0a}", redis.memoryUsage(key)));
        assertThat(redis.objectFreq(key)).isEqualTo(frequency);
    }

    @Test
    void countsKeysWithoutMemoryUsageAndGivesUpWithoutScan() throws InterruptedException {
        start(ServerLine.REDIS_7_0);
        fill("ads:banners:", 300, 1, "none");
        redis.aclSetUser("default", "-memory");

        ClusterUsage counted = round();
        assertThat(counted.detail()).isEqualTo(ClusterUsage.Detail.COUNTS);
        assertThat(counted.of(BANNERS)).isEqualTo(new Amount(300, 0, 0, 300, 0));

        redis.aclSetUser("default", "-scan");
        assertThat(round().detail()).isEqualTo(ClusterUsage.Detail.NOTHING);
        redis.aclLogReset();
        round();
        assertThat((List<?>) redis.sendCommand(Protocol.Command.ACL, "LOG"))
                .as("denied commands are not repeated")
                .isEmpty();

        redis.aclSetUser("default", "+@all");
        assertThat(sampler.round(redis, OWNERS, UNPACED, START.plus(Duration.ofHours(1)))
                        .isSized())
                .isTrue();
    }

    private void start(ServerLine line, String... options) {
        server = RedisProcess.withPassword(line.program(), directory, "secret", options);
        redis = server.connect();
    }

    private long fill(String prefix, int keys, int smallest, String ttl) {
        return (Long) redis.eval(FILL, List.of(), List.of(prefix, "" + keys, "" + smallest, ttl));
    }

    private ClusterUsage round() throws InterruptedException {
        return sampler.round(redis, OWNERS, UNPACED, START);
    }

    private ClusterUsage pass() throws InterruptedException {
        ClusterUsage usage;
        do {
            usage = round();
        } while (sampler.isInPass());
        return usage;
    }
}
