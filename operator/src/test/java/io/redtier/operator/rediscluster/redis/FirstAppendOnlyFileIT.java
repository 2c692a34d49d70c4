package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Redis refuses to end while it writes its first append-only file, and forgets that it was told to. */
class FirstAppendOnlyFileIT {

    private final Connections connections = new Connections(Duration.ofSeconds(10), Duration.ofSeconds(20));
    private final RedisCluster cluster = Specs.standalone();
    private final ClusterCredentials credentials = new ClusterCredentials(
            "shop",
            cluster.getMetadata().getUid(),
            "shop",
            Optional.of(LocalPods.PASSWORD),
            Optional.of(LocalPods.USERS.internal()));

    @TempDir
    Path directory;

    @Test
    void aReplicaEndsWhenItHasWrittenIt() throws IOException {
        try (LocalPods pods = start(PersistenceMode.AppendOnly)) {
            copySlowly(pods);

            assertThat(pods.run("shop-0", "hand-over-sentinel.sh")).isZero();
            pods.stop("shop-0");

            assertThat(pods.log("shop-0")).contains("bye bye").doesNotContain("can't exit");
        }
    }

    @Test
    @Slow
    void aReplicaThatIsToHaveSnapshotsEndsAtOnce() throws IOException {
        try (LocalPods pods = start(PersistenceMode.AppendOnly)) {
            // A finished snapshot turns the append-only file off. This one outlasts the test, and the copy cancels it.
            fill(pods, "shop-0", 3000);
            pods.stop("shop-0");
        }
        try (LocalPods pods = start(PersistenceMode.Snapshot)) {
            // The script could start another snapshot between the copy and the first append-only file.
            connect(pods, "shop-0").close();
            pods.killBackgroundScripts("shop-0");
            copySlowly(pods);

            pods.stop("shop-0");

            assertThat(pods.log("shop-0")).contains("Exit anyway");
        }
    }

    private LocalPods start(PersistenceMode mode) throws IOException {
        cluster.getSpec().getPersistence().setMode(mode);
        cluster.getSpec().setConfig(Map.of("rdb-key-save-delay", "100000")); // microseconds
        LocalPods pods = new LocalPods(directory, cluster);
        pods.start("shop-0");
        pods.start("shop-1");
        return pods;
    }

    /** Lets shop-0 copy shop-1, and returns in the middle of its first append-only file. */
    private void copySlowly(LocalPods pods) {
        // Six seconds of writing: long enough to be seen on a machine that stalls for seconds.
        fill(pods, "shop-1", 60);
        try (Jedis replica = connect(pods, "shop-0")) {
            replica.replicaof(pods.ip("shop-1"), 6379);
            eventually("the first append-only file is being written")
                    .until(() -> Files.exists(pods.volume("shop-0").resolve("appendonlydir/temp-appendonly.aof.incr"))
                            && replica.info("persistence").contains("aof_rewrite_in_progress:1"));
        }
    }

    /** Adds keys, each of which takes 0.1 s to write to a snapshot or an append-only file. */
    private void fill(LocalPods pods, String pod, int keys) {
        try (Jedis jedis = connect(pods, pod)) {
            for (int i = 0; i < keys; i++) {
                jedis.set("key-" + i, "value");
            }
        }
    }

    private Jedis connect(LocalPods pods, String pod) {
        return eventually("Redis answers")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> connections.redis(pods.ip(pod), credentials), jedis -> "PONG".equals(jedis.ping()));
    }
}
