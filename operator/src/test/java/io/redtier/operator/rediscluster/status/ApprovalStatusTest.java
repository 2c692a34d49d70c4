package io.redtier.operator.rediscluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.ApprovalSentence;
import io.redtier.crds.rediscluster.PendingApproval;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.ObservedNodes;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.eviction.MemoryApprovalCases;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.rollout.PodStartFailure;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import io.redtier.operator.rediscluster.rollout.StartFailures;
import io.redtier.operator.rediscluster.sentinel.SentinelApprovalCases;
import io.redtier.operator.rediscluster.sentinel.Views;
import io.redtier.operator.rediscluster.sharding.ShardApprovalCases;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When the status offers an approval, and when it reports one as accepted. */
class ApprovalStatusTest {

    private final RedisCluster cluster = Specs.persistent();
    private StartGrace grace = newLeader();

    @Test
    void missingPodsGetTimeToStartEvenAfterALongOutage() {
        report(cluster, observe(ObservedNodes.stopped(0), State.STOPPED), -36_000);

        assertThat(Serialization.asJson(restart(State.STOPPED, 0)))
                .contains("WaitingForNodes")
                .doesNotContain("pprov");
        assertThat(Serialization.asJson(restart(State.DOWN, 59))).doesNotContain("pprov");
        assertThat(Serialization.asJson(restart(State.STOPPED, 60))).contains("redtier.io/approve=");

        grace = newLeader();
        assertThat(restart(State.STOPPED, 70).getPendingApprovals())
                .singleElement()
                .extracting(PendingApproval::getReason, PendingApproval::getDiscards, PendingApproval::getSince)
                .containsExactly(
                        "WaitingForNodes", "any data that exists only on shop-1, shop-2", "2026-01-01T00:01:00Z");

        report(cluster, ApprovalCase.state(ApprovalCase.healthy()), 80);
        assertThat(restart(State.STOPPED, 90).getPendingApprovals())
                .as("the next restart")
                .isNull();
    }

    @Test
    void missingShardsGetTimeToStart() {
        for (ApprovalCase one : List.of(ShardApprovalCases.missingShard(), ShardApprovalCases.missingPrimaries())) {
            assertThat(Serialization.asJson(report(one, 0))).doesNotContain("pprov");
            assertThat(report(one, 60).getPendingApprovals()).isNotEmpty();
        }
    }

    @Test
    void anApprovalStaysPendingDuringAPause() {
        ApprovalCase rivals = SentinelApprovalCases.rivalPrimaries();
        String id = approve(rivals);
        rivals.cluster().getSpec().setPaused(true);

        assertThat(report(rivals, 1).getAcceptedApproval()).isNull();
        assertThat(report(rivals, 2).getPendingApprovals())
                .extracting(PendingApproval::getId)
                .containsExactly(id);

        rivals.cluster().getSpec().setPaused(false);
        assertThat(report(rivals, 3).getPendingApprovals()).isNull();
        assertThat(report(rivals, 4).getAcceptedApproval()).isEqualTo(id);

        rivals.cluster().getMetadata().setAnnotations(Map.of());
        assertThat(report(rivals, 5).getAcceptedApproval())
                .as("it is pending again")
                .isNull();
    }

    @Test
    void anApprovalOfAnEarlierGenerationIsNotAccepted() {
        ApprovalCase lower = MemoryApprovalCases.lowerMaxMemory();
        approve(lower);
        lower.cluster().getMetadata().setGeneration(2L);

        assertThat(report(ApprovalCase.ofError(lower.cluster(), Optional::empty), 1)
                        .getAcceptedApproval())
                .isNull();
    }

    @Test
    void theRequestOfAScriptOutlastsRestartsOfItsContainer() {
        String log = new ApprovalSentence("0123456789abcdef", "repair the file").format(cluster);
        List<PendingApproval> first = script(StartFailures.afterExit(log), ObservedNodes.stopped(0), 0);

        assertThat(script(Optional.empty(), ObservedNodes.stopped(0), 1))
                .hasSize(1)
                .isEqualTo(first);
        assertThat(script(Optional.empty(), ObservedNodes.primary(0), 2)).isNull();
    }

    @Test
    void anAcceptedRepairStaysPendingWhileThePodAsks() {
        String id = "0123456789abcdef";
        String log = new ApprovalSentence(id, "repair the file").format(cluster);
        List<PendingApproval> first = script(StartFailures.afterExit(log), ObservedNodes.stopped(0), 0);
        cluster.getMetadata().setAnnotations(Map.of(ClusterSpec.APPROVE, id));

        for (int second : List.of(1, 600)) {
            assertThat(script(StartFailures.afterExit(log), ObservedNodes.stopped(0), second))
                    .isEqualTo(first);
            assertThat(cluster.getStatus().getAcceptedApproval()).isEqualTo(id);
        }
        assertThat(script(Optional.empty(), ObservedNodes.primary(0), 601)).isNull();
    }

    @Test
    void aRestartWithAnEmptyVolumeIsAcceptedWhenItIsPlanned() {
        ApprovalCase claim = RolloutApprovalCases.deletedClaim();
        String id = approve(claim);

        assertThat(report(claim, 1).getAcceptedApproval()).isEqualTo(id);
        assertThat(claim.cluster().getStatus().getPendingApprovals()).isNull();
    }

    @Test
    void aRetryIsNotAcceptedIfTheSpecIsReverted() {
        ApprovalCase retry = RolloutApprovalCases.rolledBack();
        approve(retry);
        retry.cluster().getMetadata().setGeneration(2L);

        assertThat(report(ApprovalCase.ofError(retry.cluster(), Optional::empty), 1)
                        .getAcceptedApproval())
                .isNull();
    }

    @Test
    void aRetryIsAcceptedAtTheEndOfAPause() {
        ApprovalCase retry = RolloutApprovalCases.rolledBack();
        retry.cluster().getMetadata().setGeneration(1L);
        retry.cluster().getSpec().setPaused(true);
        String id = approve(retry);
        assertThat(report(retry, 1).getAcceptedApproval()).isNull();

        retry.cluster().getSpec().setPaused(false);
        retry.cluster().getMetadata().setGeneration(2L);
        assertThat(report(retry, 2).getAcceptedApproval()).isEqualTo(id);
    }

    @Test
    void eachShardGetsItsOwnTimeEvenIfTheIdsChange() {
        RedisCluster sharded = ShardApprovalCases.missingShard().cluster();

        assertThat(offeredSlots(sharded, State.UP, 0)).isEmpty();
        assertThat(offeredSlots(sharded, State.UP, 60)).containsExactly("5461-10921");
        assertThat(offeredSlots(sharded, State.STOPPED, 70)).containsExactly("5461-10921");
        assertThat(offeredSlots(sharded, State.STOPPED, 130)).hasSize(2);
    }

    @Test
    void aLoadingNodeDelaysOnlyTheOfferForItsShard() {
        RedisCluster sharded = ShardApprovalCases.missingShard().cluster();

        assertThat(offeredSlots(sharded, State.LOADING, 0)).isEmpty();
        assertThat(offeredSlots(sharded, State.LOADING, 60)).containsExactly("5461-10921");
    }

    private List<String> offeredSlots(RedisCluster sharded, State third, int second) {
        report(sharded, ShardApprovalCases.outage(State.STOPPED, third, "uid-" + second), second);
        return ApprovalStatus.previous(sharded).stream()
                .map(entry -> entry.getAllows().split(" ", -1)[2])
                .toList();
    }

    private List<PendingApproval> script(Optional<PodStartFailure> failure, NodeView node, int second) {
        RollingPod pod = new RollingPod("shop-0", "1", true, false, false, ApprovalCase.START, failure, false);
        ClusterState state = ApprovalCase.state(
                observe(node, State.STOPPED).observation(), Optional.empty(), ApprovalCase.rollout(pod));
        return report(cluster, state, second).getPendingApprovals();
    }

    private String approve(ApprovalCase situation) {
        String id = report(situation, 0).getPendingApprovals().get(0).getId();
        situation.cluster().getMetadata().setAnnotations(Map.of(ClusterSpec.APPROVE, id));
        return id;
    }

    private RedisClusterStatus restart(State others, int second) {
        return report(cluster, observe(Views.parked(0, "h", 0, 3), others), second);
    }

    private ClusterState observe(NodeView first, State others) {
        List<NodeView> nodes = List.of(first, Views.silent(1, others), Views.silent(2, others));
        return ApprovalCase.state(ClusterObservation.of(cluster, ObservedNodes.view(cluster, nodes, ""), 3));
    }

    private RedisClusterStatus report(ApprovalCase situation, int second) {
        return report(situation.cluster(), situation.reconcile().get().state(), second);
    }

    private RedisClusterStatus report(RedisCluster subject, ClusterState state, int second) {
        Instant now = ApprovalCase.START.plusSeconds(second);
        return ApprovalCase.report(subject, grace.apply(subject, state, now), List.of(), now);
    }

    private static StartGrace newLeader() {
        return new StartGrace(new ClusterMemory(), Duration.ofMinutes(1));
    }
}
