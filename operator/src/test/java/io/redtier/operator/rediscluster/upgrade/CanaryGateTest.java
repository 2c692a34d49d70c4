package io.redtier.operator.rediscluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.Server;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CanaryGateTest {

    private final CanaryGate firstOnes = new CanaryGate();

    @Test
    void aRedisClusterThatCannotStartIsNotTheCanary() {
        RedisCluster one = cluster("one", "");
        RedisCluster two = cluster("two", "");
        List<RedisCluster> all = List.of(one, two);

        Optional<String> obstacle = firstOnes.begin(one, "7.2.11", all, () -> Optional.of("no place"));

        assertThat(obstacle).contains("no place");
        assertThat(firstOnes.begin(two, "7.2.11", all, Optional::empty)).isEmpty();
        assertThat(firstOnes.begin(one, "7.2.11", all, Optional::empty)).isPresent();
    }

    @Test
    void oneBeginsAndTheOthersWaitForIt() {
        RedisCluster one = cluster("one", "");
        RedisCluster two = cluster("two", "");

        assertThat(firstOnes.begin(one, "7.2.11", List.of(one, two))).isEmpty();
        assertThat(firstOnes.begin(one, "7.2.11", List.of(one, two)))
                .as("asked again")
                .isEmpty();
        assertThat(firstOnes.begin(two, "7.2.11", List.of(one, two)))
                .contains("shop/one is upgraded first, as the canary");

        assertThat(firstOnes.begin(two, "7.2.11", List.of(cluster("one", "Updating"), two)))
                .contains("shop/one is upgraded first, as the canary");
        assertThat(firstOnes.begin(two, "7.2.11", List.of(cluster("one", "Done"), two)))
                .isEmpty();
    }

    @Test
    void nobodyGetsWhatOneCouldNotWorkWith() {
        RedisCluster two = cluster("two", "");
        String why = "shop/one failed with this version: no such image";

        assertThat(firstOnes.begin(two, "7.2.11", List.of(cluster("one", "TakenBack"), two)))
                .contains(why);
        assertThat(firstOnes.begin(two, "7.2.11", List.of(two)))
                .as("that one is gone")
                .contains(why);

        firstOnes.keepOnly(List.of("7.2.12"));
        assertThat(firstOnes.begin(two, "7.2.11", List.of(two)))
                .as("named again")
                .isEmpty();
    }

    @Test
    void aReleaseOfRedisSaysNothingAboutValkeyWithTheSameNumber() {
        RedisCluster one = cluster("one", "");
        RedisCluster two = cluster("two", "");
        one.getSpec().setServer(Server.Valkey);
        two.getSpec().setServer(Server.Valkey);
        List<RedisCluster> all = List.of(cluster("failed", "TakenBack"), cluster("done", "Done"), one, two);

        assertThat(firstOnes.begin(one, "7.2.11", all)).isEmpty();
        assertThat(firstOnes.begin(two, "7.2.11", all)).contains("shop/one is upgraded first, as the canary");
    }

    @Test
    void whoIsDeletedIsNotWaitedFor() {
        RedisCluster one = cluster("one", "");
        RedisCluster two = cluster("two", "");
        firstOnes.begin(one, "7.2.11", List.of(one, two));

        assertThat(firstOnes.begin(two, "7.2.11", List.of(two))).isEmpty();
    }

    private static RedisCluster cluster(String name, String phase) {
        return Serialization.unmarshal(
                """
                metadata: {name: %s, namespace: shop, uid: %s}
                spec: {}
                status: %s
                """.formatted(
                                name,
                                name,
                                phase.isEmpty()
                                        ? "{}"
                                        : "{update: {version: 7.2.11, refused: 7.2.11, from: '7.2', failure: no such image, phase: "
                                                + phase + "}}"),
                RedisCluster.class);
    }
}
