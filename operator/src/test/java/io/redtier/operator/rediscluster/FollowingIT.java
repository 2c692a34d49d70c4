package io.redtier.operator.rediscluster;

import static io.redtier.operator.rediscluster.SourceUnderTest.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.SourcePhase;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.externalredis.ForeignServers;
import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.Slow;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** A RedisCluster copies a Redis that the test has started. {@code FollowingChaosIT} adds failures. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class FollowingIT {

    private static final String SPEC = """
            mode: Standalone
            version: "7.0"
            memory: {maxMemory: 64Mi}
            source: {externalRedis: legacy%s}
            """;

    EmbeddedCluster kubernetes;

    @TempDir
    Path directory;

    @Test
    @Slow
    void checksCopiesFollowsAndPromotes() {
        try (ForeignServers servers = new ForeignServers(directory);
                ClusterUnderTest shop =
                        new ClusterUnderTest(kubernetes, "following", SPEC.formatted(", dryRun: true"))) {
            RedisProcess redis = servers.redis("--repl-diskless-sync-delay", "0");
            SourceUnderTest source = new SourceUnderTest(shop);
            try (Jedis legacy = redis.connect()) {
                IntStream.range(0, 100).forEach(i -> legacy.set("key-" + i, "value-" + i));
                source.standalone(redis.host(), false);
                shop.awaitCondition("SourceCompatible", "False", "SourceNotAllowed");

                source.standalone(redis.host(), true);
                source.awaitPhase(SourcePhase.Checked);
                assertThat(source.relay()).isNull();
                assertThat(legacy.info("stats")).contains("sync_full:0");
                shop.awaitCondition("SettingsMatch", "False", "SettingsNeedApproval");
                String weaker = shop.condition("SettingsMatch").orElseThrow().getMessage();
                assertThat(weaker).contains("spec.memory.policy: noeviction");

                shop.apply(SPEC.formatted(""));
                source.awaitPhase(SourcePhase.Following);
                assertThat(shop.status().getSource().getBytesCopied()).isPositive();
                shop.awaitCondition("Ready", "False", "ReadOnly");
                legacy.set("key-100", "value-100");
                shop.awaitData(101);

                try (Jedis copy = shop.connect("shop")) {
                    assertThatThrownBy(() -> copy.set("early", "1")).hasMessageContaining("READONLY");

                    shop.apply(SPEC.formatted(", promote: StopWrites"));
                    shop.awaitCondition("Promoted", "False", "SettingsNeedApproval");
                    shop.awaitCondition("CopyIntact", "True", "NoErrors");
                    shop.awaitCondition("CopyFits", "True", "EnoughMemory");
                    shop.annotate("redtier.io/approve", weaker.substring(weaker.lastIndexOf('=') + 1));
                    shop.awaitCondition("Promoted", "True", "CutOverComplete");
                    assertThat(copy.set("after", "1")).isEqualTo("OK");
                    assertThatThrownBy(() -> legacy.set("late", "1")).hasMessageContaining("NOREPLICAS");

                    shop.apply(SPEC.formatted(""));
                    shop.awaitApplied();
                    shop.awaitCondition("SourceFenced", "True", "WritesRejected");
                    eventually("the relay is removed", () -> assertThat(source.relay())
                            .isNull());
                    assertThat(copy.incr("after"))
                            .as("a spec without promote does not undo the promotion")
                            .isEqualTo(2);
                }
                shop.awaitEvents("SourceNotAllowed", "DryRun", "Following", "Promoted");
            }
        }
        ChartRights.assertSufficient(kubernetes);
    }
}
