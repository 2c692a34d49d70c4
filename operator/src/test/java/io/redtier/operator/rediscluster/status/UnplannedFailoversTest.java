package io.redtier.operator.rediscluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.PlannedStep;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnplannedFailoversTest {

    private static final RedisClusterStatus SERVING =
            status(node("shop-0", NodeRole.Primary, "10.0.0.1"), node("shop-1", NodeRole.Replica, "10.0.0.2"));
    private static final RedisClusterStatus WITHOUT_PRIMARY =
            status(node("shop-0", NodeRole.Unknown, "10.0.0.1"), node("shop-1", NodeRole.Replica, "10.0.0.2"));
    private static final RedisClusterStatus REPLACED =
            status(node("shop-0", NodeRole.Replica, "10.0.0.1"), node("shop-1", NodeRole.Primary, "10.0.0.2"));

    private final UnplannedFailovers failovers = new UnplannedFailovers();
    private Instant now = Instant.EPOCH;

    @Test
    void countsAPrimaryThatFailedOnce() {
        assertThat(count(SERVING, REPLACED, REPLACED)).isEqualTo(1);
    }

    @Test
    void countsOneThatHadNoSuccessorForAWhile() {
        assertThat(count(SERVING, WITHOUT_PRIMARY, WITHOUT_PRIMARY, REPLACED)).isEqualTo(1);
    }

    @Test
    void countsOneThatFailedBeforeTheOperatorStarted() {
        assertThat(count(WITHOUT_PRIMARY, REPLACED)).isEqualTo(1);
    }

    @Test
    void countsNothingInANewCluster() {
        assertThat(failovers.count(null, SERVING, Set.of(), now)).isZero();
        assertThat(new UnplannedFailovers().count(new RedisClusterStatus(), SERVING, Set.of(), now))
                .isZero();
    }

    @Test
    void doesNotCountWhatTheOperatorDid() {
        assertThat(count(planning("Failover from shop-0"), REPLACED)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Failover from shop-01", "Election of shop-1"})
    void countsWhatFailedWhileTheOperatorDidSomethingElse(String planned) {
        assertThat(count(planning(planned), REPLACED)).isEqualTo(1);
    }

    @Test
    void doesNotCountAPlannedFailoverThatTakesSeveralLooks() {
        assertThat(count(SERVING, planning("Failover from shop-0"), SERVING, WITHOUT_PRIMARY, REPLACED))
                .isZero();
    }

    @Test
    void doesNotCountADeletedPodWhoseSuccessorComesLater() {
        RedisClusterStatus again =
                status(node("shop-0", NodeRole.Unknown, "10.0.0.9"), node("shop-1", NodeRole.Replica, "10.0.0.2"));

        int first = failovers.count(SERVING, SERVING, Set.of("shop-0"), now);

        assertThat(first + count(SERVING, WITHOUT_PRIMARY, again, again, REPLACED))
                .isZero();
    }

    @Test
    void doesNotCountAPodThatWasReplacedUnseen() {
        assertThat(count(
                        SERVING,
                        status(
                                node("shop-0", NodeRole.Unknown, "10.0.0.9"),
                                node("shop-1", NodeRole.Primary, "10.0.0.2"))))
                .isZero();
    }

    @Test
    void doesNotCountASuccessorThatStartsLongAfterTheDeletedPrimary() {
        RedisClusterStatus waiting =
                status(node("shop-0", NodeRole.Replica, "10.0.0.9"), node("shop-1", NodeRole.Unknown, null));
        assertThat(count(SERVING, waiting)).isZero();
        now = now.plusSeconds(90);

        assertThat(count(waiting, waiting, REPLACED)).isZero();
    }

    @Test
    void doesNotCountADeletedPrimaryThatReturnsWithoutItsShardNumber() {
        RedisClusterStatus restarting = sharded(NodeRole.Replica, NodeRole.Unknown);
        restarting.getNodes().forEach(node -> {
            node.setShard(null);
            node.setIp(node.getIp() + "0");
        });

        assertThat(count(
                        sharded(NodeRole.Primary, NodeRole.Replica),
                        restarting,
                        sharded(NodeRole.Replica, NodeRole.Primary)))
                .isZero();
    }

    @Test
    void doesNotCountAPodThatWasScaledIn() {
        assertThat(count(SERVING, status(node("shop-1", NodeRole.Primary, "10.0.0.2"))))
                .isZero();
    }

    @Test
    void countsAFailureRightAfterAPlannedFailover() {
        assertThat(count(planning("Failover from shop-0"), REPLACED, SERVING)).isEqualTo(1);
    }

    @Test
    void countsAFailureAfterAPlannedFailoverThatNeverCame() {
        assertThat(count(planning("Failover from shop-0"), SERVING)).isZero();

        now = now.plusSeconds(90);

        assertThat(count(SERVING, REPLACED)).isEqualTo(1);
    }

    @Test
    void countsAFailureOfOneShardWhileAnotherHandsOver() {
        RedisClusterStatus before = sharded(NodeRole.Primary, NodeRole.Replica);
        RedisClusterStatus after = sharded(NodeRole.Replica, NodeRole.Primary);

        assertThat(failovers.count(before, after, Set.of("shop-0"), now)).isEqualTo(1);
    }

    @Test
    void doesNotTakeAReleasedReplicaForASuccessor() {
        RedisClusterStatus released =
                status(node("shop-0", NodeRole.Primary, "10.0.0.1"), node("shop-1", NodeRole.Primary, "10.0.0.2"));
        released.setSlotsAssigned(16384);

        assertThat(count(SERVING, released)).isZero();
    }

    /** What is counted while these are seen one after the other, a second apart. */
    private int count(RedisClusterStatus... seen) {
        int count = 0;
        for (int i = 1; i < seen.length; i++) {
            now = now.plusSeconds(1);
            count += failovers.count(seen[i - 1], seen[i], Set.of(), now);
        }
        return count;
    }

    /** Two shards, the first of {@code shop-0} and {@code shop-1}. */
    private static RedisClusterStatus sharded(NodeRole first, NodeRole second) {
        List<NodeStatus> nodes = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            NodeStatus node = node("shop-" + i, i % 2 == 0 ? first : second, "10.0.0." + i);
            node.setShard(i / 2);
            node.setSlots(node.getRole() == NodeRole.Primary ? "0-1" : null);
            nodes.add(node);
        }
        RedisClusterStatus status = status(nodes.toArray(NodeStatus[]::new));
        status.setSlotsAssigned(16384);
        return status;
    }

    private static RedisClusterStatus planning(String what) {
        RedisClusterStatus status = status(SERVING.getNodes().toArray(NodeStatus[]::new));
        PlannedStep step = new PlannedStep();
        step.setStep(what);
        status.setPlan(List.of(step));
        return status;
    }

    private static RedisClusterStatus status(NodeStatus... nodes) {
        RedisClusterStatus status = new RedisClusterStatus();
        status.setNodes(List.of(nodes));
        return status;
    }

    private static NodeStatus node(String pod, NodeRole role, String ip) {
        NodeStatus node = new NodeStatus();
        node.setPod(pod);
        node.setRole(role);
        node.setIp(ip);
        return node;
    }
}
