package io.redtier.runtime.lock;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.WORKLOAD;
import static io.redtier.runtime.testing.Documents.replicatedLock;
import static io.redtier.runtime.testing.Documents.standalone;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.LockHandle;
import io.redtier.runtime.LockNotReplicatedException;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.testing.Instances;
import io.redtier.testredis.RedisServers;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;

/** After a promotion, the primary has no replicas for a moment. */
@Timeout(120)
class ReplicatedLockIT {
    @Test
    void waitsForReplicasOnlyAtTheStartOfTheirOutage() throws Exception {
        try (RedisServers servers = new RedisServers()) {
            RedisServers.Server primary = servers.primary();
            RedisServers.Server replica = servers.replicaOf(primary);
            PolicyDocument document = PolicyDocument.of(
                    WORKLOAD,
                    Map.of(CLUSTER, standalone(primary.address())),
                    Map.of(),
                    Map.of("one", replicatedLock(1), "two", replicatedLock(2)),
                    Map.of());
            try (Redtier redtier = Redtier.builder()
                            .commandTimeout(Duration.ofSeconds(1))
                            .document(document)
                            .build();
                    Jedis redis = primary.connect()) {
                Instances.awaitConnected(redtier);
                assertThatThrownBy(() -> redtier.lock("two").acquire("7"))
                        .isInstanceOf(LockNotReplicatedException.class);
                redis.configResetStat();
                assertThatThrownBy(() -> redtier.lock("two").acquire("8"))
                        .isInstanceOf(LockNotReplicatedException.class);
                assertThat(redis.info("commandstats")).contains("cmdstat_wait:calls=1,");

                replica.suspend();
                CompletableFuture.delayedExecutor(1500, TimeUnit.MILLISECONDS).execute(replica::resume);
                try (LockHandle held = redtier.lock("one").acquire("7")) {
                    assertThat(held.isHeld()).isTrue();
                }
            }
        }
    }
}
