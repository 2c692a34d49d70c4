package io.redtier.operator.rediscluster.redis.steps;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.operator.rediscluster.config.MinReplicas;
import io.redtier.operator.rediscluster.config.RedisConf;
import io.redtier.testredis.RedisProcess;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** The fence of a switchover on a primary with one replica, together with the other users of its directives. */
class WriteFenceIT {

    private static final MinReplicas UNFENCED = MinReplicas.of(0);
    private static final MinReplicas MIGRATION = UNFENCED.withMigrationFence(42);

    private RedisProcess server;
    private RedisProcess replica;
    private Jedis primary;

    @BeforeEach
    void replicate(@TempDir Path first, @TempDir Path second) {
        server = RedisProcess.start(first, "--protected-mode", "no", "--repl-diskless-sync-delay", "0");
        replica = RedisProcess.start(
                second, "--replicaof", server.host(), server.address().replaceAll(".*:", ""));
        primary = server.connect();
        eventually().until(() -> primary.info("replication"), seen -> seen.contains("state=online"));
    }

    @AfterEach
    void stop() {
        primary.close();
        replica.close();
        server.close();
    }

    @Test
    void stopsWritesAfterThePromotionAlsoWithALagOfZero() {
        set(new MinReplicas(2, 0));
        WriteFence fence = new WriteFence();
        fence.demandReplicas(primary);
        assertThat(primary.set("key", "before")).isEqualTo("OK");

        try (Jedis successor = replica.connect()) {
            successor.replicaofNoOne();
        }
        eventually().until(() -> primary.info("replication"), seen -> seen.contains("connected_slaves:0"));

        assertThatThrownBy(() -> primary.set("key", "lost")).hasMessageStartingWith("NOREPLICAS");
        fence.open(primary);
        assertThat(settings()).isEqualTo(new MinReplicas(2, 0));
    }

    @Test
    void keepsTheSourceOfAMigrationFenced() {
        set(MIGRATION);
        WriteFence fence = new WriteFence();

        fence.demandReplicas(primary);

        assertThatThrownBy(() -> primary.set("key", "lost")).hasMessageStartingWith("NOREPLICAS");
        fence.open(primary);
        assertThat(settings()).isEqualTo(MIGRATION);
    }

    @Test
    void keepsAMigrationFenceThatWasSetDuringTheSwitchover() {
        WriteFence fence = new WriteFence();
        fence.demandReplicas(primary);
        set(MIGRATION);

        fence.open(primary);

        assertThat(settings()).isEqualTo(MIGRATION);
    }

    @Test
    void doesNotRestoreAMigrationFenceThatWasLiftedDuringTheSwitchover() {
        set(MIGRATION);
        WriteFence fence = new WriteFence();
        fence.demandReplicas(primary);
        set(UNFENCED);

        fence.open(primary);

        assertThat(settings()).isEqualTo(UNFENCED);
    }

    private void set(MinReplicas settings) {
        primary.configSet(Map.of(
                RedisConf.REPLICAS_TO_WRITE, String.valueOf(settings.toWrite()),
                RedisConf.REPLICAS_MAX_LAG, String.valueOf(settings.maxLag())));
    }

    private MinReplicas settings() {
        return MinReplicas.of(primary.configGet("min-replicas-*"));
    }
}
