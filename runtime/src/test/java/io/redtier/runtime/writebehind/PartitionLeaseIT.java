package io.redtier.runtime.writebehind;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.standalone;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.Time;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;

@Timeout(120)
class PartitionLeaseIT {
    private static final Duration LEASE = Duration.ofSeconds(3);

    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
    private RedisServers servers;
    private RedisServers.Server server;
    private RedisConnection redis;
    private Partition partition;

    @BeforeEach
    void start() {
        servers = new RedisServers();
        server = servers.primary();
        redis = new RedisConnection(
                CLUSTER,
                standalone(server.address()),
                new ConnectionSettings(Path.of("none"), Duration.ofSeconds(10), 2, true),
                new SimpleMeterRegistry());
        partition = Partition.of(redis, "catalog:", "products", 3);
    }

    @AfterEach
    void stop() throws IOException {
        executor.shutdownNow();
        redis.close();
        servers.close();
    }

    private PartitionLease hold(Duration longestWrite) {
        long before = System.nanoTime();
        assertThat(partition.take("me", LEASE, 10, Duration.ZERO, "", 0, 0).token())
                .isPositive();
        return new PartitionLease(
                partition, "me", LEASE, before, longestWrite, new ScheduledCalls(Time.system(), executor));
    }

    @Test
    void interruptsAWriteThatHangsAndGivesThePartitionUp() throws Exception {
        try (PartitionLease lease = hold(Duration.ofMillis(1))) {
            lease.begin();
            assertThatThrownBy(() -> new CountDownLatch(1).await()).isInstanceOf(InterruptedException.class);
            assertThat(lease.isHeld()).isFalse();
            assertThatThrownBy(() -> new CountDownLatch(1).await())
                    .as("a writer that continues is interrupted again")
                    .isInstanceOf(InterruptedException.class);
        }
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void interruptsAWriteOfWhoHasLostThePartition() throws Exception {
        try (PartitionLease lease = hold(Duration.ofHours(1));
                Jedis other = server.connect()) {
            lease.begin();
            other.set("catalog:behind:{products/3}:owner", "another");
            assertThatThrownBy(() -> new CountDownLatch(1).await()).isInstanceOf(InterruptedException.class);
            assertThat(lease.isHeld()).isFalse();
            assertThat(partition.take("me", LEASE, 10, Duration.ZERO, "", 0, 0).token())
                    .isZero();
        }
    }
}
