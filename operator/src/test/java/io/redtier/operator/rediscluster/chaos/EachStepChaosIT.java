package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The operator is killed right after the first step of each kind that it carries out: while it forms a RedisCluster, repairs it,
 * and changes it. Whoever comes next goes on from what the nodes say.
 */
@ExtendWith(Arena.Provider.class)
@Slow
class EachStepChaosIT {

    private static final Logger LOG = Logger.getLogger(EachStepChaosIT.class);

    /** What the operator logs of a step begins with the name of its kind. */
    private static final Pattern STEP =
            Pattern.compile("\"loggerName\":\"[^\"]*\\.(?:PlanExecution|LiveConfigSync)\".*\"message\":\"(\\w+) ");

    /** An operator needs some seconds to start, and is started after each kind. */
    private static final Duration MANY_STARTS = LIMIT.multipliedBy(5);

    private static final String OTHER_CONFIG =
            "config: {timeout: \"300\"}\npodTemplate: {metadata: {annotations: {example.com/revision: \"2\"}}}\n";

    private final Arena arena;

    EachStepChaosIT(Arena arena) {
        this.arena = arena;
    }

    @AfterEach
    void spareTheOperator() {
        arena.operator().killAt(line -> false);
    }

    @Test
    void modeSentinel() {
        String spec = Mode.Sentinel.onDisk();
        Set<String> killed = killAfterEachKindOfStep();
        try (ClusterUnderTest shop = arena.shop("steps", Mode.Sentinel, spec)) {
            awaitKilled(killed, "Promote", "Replicate", "Label", "Let");
            shop.awaitHealthy(MANY_STARTS);

            Set<String> killedInRepair = killAfterEachKindOfStep();
            Trial.run(shop, Mode.Sentinel, Fault.OperatorKilledInEachStepOfARepair, () -> {
                Set<String> before = EverythingAtOnceChaosIT.addresses(shop);
                EverythingAtOnceChaosIT.pods(shop)
                        .forEach(pod -> shop.client().resource(pod).delete());
                awaitKilled(killedInRepair, "Promote", "Replicate", "Label", "Let");
                eventually("the status has the new addresses")
                        .atMost(MANY_STARTS)
                        .untilAsserted(() -> assertThat(shop.status().getNodes())
                                .hasSize(1 + Mode.Sentinel.replicas())
                                .extracting(NodeStatus::getIp)
                                .doesNotContainNull()
                                .doesNotContainAnyElementsOf(before));
            });

            Set<String> killedInChange = killAfterEachKindOfStep();
            Trial.run(shop, Mode.Sentinel, Fault.OperatorKilledInEachStepOfAChange, () -> {
                Set<String> before = RollChaosIT.uids(shop);
                shop.apply(spec.replace("failoverTimeout: 5s", "failoverTimeout: 6s") + OTHER_CONFIG);
                awaitKilled(killedInChange, "Set", "Configure", "Restart", "Failover", "Reset");
                RollChaosIT.awaitReplaced(shop, before, before.size());
            });
        }
    }

    @Test
    void modeCluster() {
        String spec = Mode.Cluster.inMemory();
        Set<String> killed = killAfterEachKindOfStep();
        try (ClusterUnderTest shop = arena.shop("steps", Mode.Cluster, Mode.Cluster.inMemory(1))) {
            awaitKilled(killed, "Meet", "AddSlots", "Replicate", "Label");
            shop.awaitHealthy(MANY_STARTS);

            Set<String> killedInRepair = killAfterEachKindOfStep();
            Trial.run(shop, Mode.Cluster, Fault.OperatorKilledInEachStepOfARepair, () -> {
                List<NodeStatus> majority = shop.status().getNodes().stream()
                        .filter(node -> node.getRole() == NodeRole.Primary)
                        .limit(2)
                        .toList();
                majority.forEach(node -> arena.faults().kill(shop.namespace(), node.getPod()));
                // Their next container would know them, and need nobody, if it asked after they had been replaced.
                majority.forEach(node -> shop.client()
                        .pods()
                        .inNamespace(shop.namespace())
                        .withName(node.getPod())
                        .withGracePeriod(0)
                        .delete());
                awaitKilled(killedInRepair, "Takeover", "Meet", "Replicate", "Label", "Forget");
                majority.forEach(node -> CrashChaosIT.awaitReplaced(shop, node));
            });

            Set<String> killedInChange = killAfterEachKindOfStep();
            Trial.run(shop, Mode.Cluster, Fault.OperatorKilledInEachStepOfAChange, () -> {
                // The new shard is made of replicas that the others have too many of.
                shop.apply(spec.replace("shards: 3", "shards: 4"));
                awaitKilled(killedInChange, "Release", "MoveSlots");
                Set<String> before = RollChaosIT.uids(shop);
                shop.apply(spec + OTHER_CONFIG);
                awaitKilled(killedInChange, "Set", "Restart", "Failover", "Forget");
                RollChaosIT.awaitReplaced(shop, before, Mode.SHARDS * (1 + Mode.Cluster.replicas()));
            });
        }
    }

    /** {@return the kinds of which the operator was killed so far, from now on} */
    private Set<String> killAfterEachKindOfStep() {
        Set<String> kinds = ConcurrentHashMap.newKeySet();
        arena.operator().killAt(line -> {
            Matcher step = STEP.matcher(line);
            boolean first = step.find() && kinds.add(step.group(1));
            if (first) {
                LOG.infof("The operator is killed after a step of kind %s", step.group(1));
            }
            return first;
        });
        return kinds;
    }

    private static void awaitKilled(Set<String> kinds, String... expected) {
        eventually("the operator was killed after each kind of step")
                .atMost(MANY_STARTS)
                .untilAsserted(() -> assertThat(kinds).contains(expected));
    }
}
