package io.redtier.operator.rediscluster.observation;

import static io.redtier.operator.rediscluster.ObservedNodes.node;
import static io.redtier.operator.rediscluster.ObservedNodes.primary;
import static io.redtier.operator.rediscluster.ObservedNodes.replica;
import static io.redtier.operator.rediscluster.ObservedNodes.stopped;
import static io.redtier.operator.rediscluster.ObservedNodes.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.maintenance.MaintenanceWindow;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.DataVolumes;
import io.redtier.operator.rediscluster.observation.VolumeReplacement.Result;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.PodStartFailure;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VolumeReplacementTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final List<NodeView> HEALTHY = List.of(primary(0), replica(1, 0, 100), replica(2, 0, 100));

    private RedisCluster cluster = Specs.persistent();
    private boolean rollingOut;

    @Test
    void restartsTheOnlyCopyOnlyAfterAnApprovalForThisPod() {
        standalone();
        rollingOut = true;
        assertThat(steps(plan(List.of(primary(0))))).containsExactly("Restart shop-0");

        Result held = plan(List.of(primary(0)), 0);
        assertThat(steps(held)).isEmpty();
        Problem problem = held.observation().approvalNeeded().orElseThrow();
        assertThat(problem.message()).contains("data-shop-0 is being deleted", "kubectl patch pv pv-0", "RedisBackup");

        cluster.getMetadata()
                .setAnnotations(
                        Map.of(ClusterSpec.APPROVE, problem.approvals().get(0).id()));
        assertThat(steps(plan(List.of(primary(0)), 0))).containsExactly("Restart shop-0");
        NodeView successor = new NodeView(
                "shop-0",
                "new",
                "10.0.0.0",
                State.UP,
                false,
                "primary",
                primary(0).data());
        assertThat(steps(plan(List.of(successor), 0))).isEmpty();
    }

    @Test
    void reportsTheOnlyCopyBeforeAnyRestartIsPlanned() {
        standalone();

        Result result = plan(List.of(primary(0)), 0);

        assertThat(steps(result)).isEmpty();
        assertThat(result.problem().orElseThrow().reason().name()).isEqualTo("ClaimDeleted");
        assertThat(result.observation().approvalNeeded()).isEmpty();
    }

    @Test
    void keepsCrashingPodsWhileNoPrimaryHasTheirData() {
        rollingOut = true;
        List<NodeView> crashing = List.of(stopped(0), stopped(1), stopped(2));
        assertThat(steps(plan(crashing))).hasSize(3);

        assertThat(steps(plan(crashing, 0, 1))).containsExactly("Restart shop-2");
    }

    @Test
    void replacesOneReplicaAtATimeAndThePrimaryAfterASwitchover() {
        assertThat(steps(plan(HEALTHY))).isEmpty();
        assertThat(steps(plan(HEALTHY, 0, 1, 2))).containsExactly("Restart shop-1");
        assertThat(steps(plan(List.of(primary(0), stopped(1), replica(2, 0, 100)), 0, 2)))
                .isEmpty();
        assertThat(steps(plan(HEALTHY, 0))).containsExactly("Failover from shop-0");
        assertThat(plan(HEALTHY, 0).problem().orElseThrow().approvals()).isEmpty();
    }

    @Test
    void replacesABrokenReplicaUnlessThePrimaryIsEmpty() {
        assertThat(steps(plan(List.of(primary(0), stopped(1), replica(2, 0, 100)), 1)))
                .containsExactly("Restart shop-1");

        NodeView empty = node(0, State.UP, "primary", new Data(Role.PRIMARY, "h", "", 100, 0, "", false, "7.0.15"));
        assertThat(steps(plan(List.of(empty, stopped(1), replica(2, 0, 100)), 1)))
                .isEmpty();
    }

    private void standalone() {
        RedisCluster one = Specs.standalone();
        one.getSpec().setPersistence(cluster.getSpec().getPersistence());
        cluster = one;
    }

    private Result plan(List<NodeView> nodes, int... deleted) {
        ClusterView view =
                nodes.size() == 1 ? new ClusterView(nodes, List.of(), "shop-0", "") : view(cluster, nodes, "10.0.0.0");
        List<RollingPod> pods = nodes.stream().map(this::pod).toList();
        RollingUpdate update = new RollingUpdate(
                RollingSet.none(), new RollingSet("shop", pods.size(), true, pods.size(), "t1", false, pods));
        ClusterObservation observed = ClusterObservation.of(cluster, view, nodes.size())
                .with(update, MaintenanceWindow.ALWAYS, Duration.ofMinutes(10), NOW);
        List<PersistentVolumeClaim> claims = IntStream.range(0, nodes.size())
                .mapToObj(i -> claim(i, IntStream.of(deleted).anyMatch(one -> one == i)))
                .toList();
        return VolumeReplacement.plan(cluster, observed, update, DataVolumes.deletedClaims(cluster, claims));
    }

    private RollingPod pod(NodeView node) {
        Optional<PodStartFailure> failure =
                Optional.of(new PodStartFailure("CrashLoopBackOff", "", true)).filter(any -> !node.isUp());
        return new RollingPod(node.pod(), "1", !rollingOut, node.isUp(), false, NOW, failure, false);
    }

    private static PersistentVolumeClaim claim(int ordinal, boolean deleted) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName("data-shop-" + ordinal)
                .withUid("claim-" + ordinal)
                .withDeletionTimestamp(deleted ? NOW.toString() : null)
                .endMetadata()
                .withNewSpec()
                .withVolumeName("pv-" + ordinal)
                .endSpec()
                .build();
    }

    private static List<String> steps(Result result) {
        return result.observation().plan().steps().stream()
                .map(Step::describe)
                .filter(step -> step.startsWith("Restart") || step.startsWith("Failover"))
                .toList();
    }
}
