package io.redtier.operator.rediscluster.observation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.plan.SentinelView.Suspicion;
import io.redtier.operator.rediscluster.plan.SentinelView.Watch;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a planned failover is offered, and when one is made, under Sentinel. */
class ClusterObservationTest {

    private static final long OFFSET = 10 << 20;
    private static final Set<String> ALL = Set.of("10.0.0.0", "10.0.0.1", "10.0.0.2", "10.0.0.3");

    private final RedisCluster cluster = Specs.sentinel();

    @BeforeEach
    void fourPods() {
        cluster.getSpec().setReplicas(3);
    }

    @Test
    void aHandoverIsOfferedWhileAllIsCalm() {
        assertThat(handover(look(0, OFFSET - 1000, false, ALL))).hasValue("Failover from shop-0");
    }

    @Test
    void noneIsWhileASentinelFailsOver() {
        assertThat(handover(look(0, OFFSET, true, ALL))).isEmpty();
    }

    @Test
    void noneIsWhileOneWhomTheSentinelsMayChooseIsFarBehind() {
        ClusterObservation observation = look(0, OFFSET / 2, false, ALL);

        assertThat(handover(observation)).isEmpty();
        assertThat(observation.topology().groups().get(0).replicas())
                .as("it is no reason to do without")
                .hasSize(3);
    }

    @Test
    void aPrimaryWhosePodIsOneTooManyHandsOverToOneThatStays() {
        cluster.getSpec().setReplicas(1);

        ClusterObservation unheard = look(3, OFFSET, false, ALL);
        assertThat(unheard.plan().steps()).as("a sentinel may still choose any").isEmpty();
        assertThat(unheard.topology().dataPods()).isEqualTo(4);
        assertThat(unheard.health().whole()).isFalse();

        assertThat(look(3, OFFSET, false, Set.of("10.0.0.0", "10.0.0.1")).plan().steps())
                .extracting(Step::describe)
                .containsExactly("Failover from shop-3");
        assertThat(look(0, OFFSET, false, ALL).topology().dataPods()).isEqualTo(2);
    }

    @Test
    void aPersonCanAskForAnotherPrimary() {
        Instant now = Instant.ofEpochSecond(1_800_000_000);
        cluster.getMetadata().setAnnotations(Map.of("redtier.io/failover", "shop-0/1800000000"));

        assertThat(asked(0, now.plusSeconds(60)))
                .extracting(Step::describe, Step::reason)
                .containsExactly(tuple("Failover from shop-0", "an administrator requested a switchover"));
        assertThat(asked(1, now.plusSeconds(60))).as("it is done").isEmpty();
        assertThat(asked(0, now.plusSeconds(600)))
                .as("later the pod may be the primary again")
                .isEmpty();
        cluster.getMetadata().setAnnotations(Map.of("redtier.io/failover", "yes, please"));
        assertThat(asked(0, now)).isEmpty();
    }

    private List<Step> asked(int primary, Instant now) {
        return look(primary, OFFSET, false, ALL)
                .with(ClusterSpec.failoverRequest(cluster, now))
                .plan()
                .steps();
    }

    private static Optional<String> handover(ClusterObservation observation) {
        return observation
                .topology()
                .groups()
                .get(0)
                .handover()
                .apply("a reason")
                .map(Step::describe);
    }

    /**
     * @param offset of the replicas; that of the primary is {@link #OFFSET}
     * @param candidates addresses of the nodes that sentinels would promote
     */
    private ClusterObservation look(int primary, long offset, boolean failingOver, Set<String> candidates) {
        List<NodeView> nodes = IntStream.range(0, 4)
                .mapToObj(i -> {
                    Role role = i == primary ? Role.PRIMARY : Role.REPLICA;
                    String leader = i == primary ? "" : "10.0.0." + primary;
                    long has = i == primary ? OFFSET : offset;
                    return new NodeView(
                            "shop-" + i,
                            "u" + i,
                            "10.0.0." + i,
                            State.UP,
                            false,
                            i == primary ? "primary" : "replica",
                            new Data(role, "h", "", has, 1, leader, i != primary, "7.0.15"));
                })
                .toList();
        Set<String> replicas = without(ALL, "10.0.0." + primary);
        Set<String> promoted = without(candidates, "10.0.0." + primary);
        List<SentinelView> sentinels = IntStream.range(0, 3)
                .mapToObj(i -> new SentinelView(
                        "shop-sentinel-" + i,
                        "s" + i,
                        "10.0.1." + i,
                        true,
                        Optional.of(new Watch(
                                "10.0.0." + primary,
                                1,
                                ClusterSpec.topology(cluster).settings(),
                                Suspicion.NONE,
                                failingOver && i == 1,
                                without(Set.of("10.0.1.0", "10.0.1.1", "10.0.1.2"), "10.0.1." + i),
                                replicas,
                                promoted))))
                .toList();
        return ClusterObservation.of(cluster, new ClusterView(nodes, sentinels, "shop-" + primary, ""), 4);
    }

    private static Set<String> without(Set<String> all, String one) {
        Set<String> rest = new HashSet<>(all);
        rest.remove(one);
        return rest;
    }
}
