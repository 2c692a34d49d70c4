package io.redtier.operator.rediscluster.resources;

import static io.redtier.operator.rediscluster.ObservedNodes.primary;
import static io.redtier.operator.rediscluster.ObservedNodes.stopped;
import static io.redtier.operator.rediscluster.ObservedNodes.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.admission.PodAdmission;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.persistence.SetReplacement;
import io.redtier.operator.rediscluster.persistence.VolumeRollback;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.rollout.RolloutProgress;
import io.redtier.operator.rediscluster.rollout.TemplateRollback;
import io.redtier.operator.rediscluster.sharding.ModelCluster;
import io.redtier.operator.rediscluster.sharding.ModelSteps;
import io.redtier.operator.rediscluster.sharding.ShardsPlanner;
import io.redtier.operator.rediscluster.sharding.ShardsSpec;
import io.redtier.operator.rediscluster.sharding.SlotOwnership;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rollback of the edit that adds persistence, when a claim is still unbound at the progress deadline. */
class PersistenceRollbackTest {

    private static final Instant START = Instant.parse("2027-01-01T12:00:00Z");
    private static final Duration DEADLINE = Duration.ofMinutes(10);
    private static final Instant LATE = START.plus(DEADLINE).plusSeconds(1);

    private final RedisCluster cluster = Specs.sentinel();
    private final StatefulSet before;
    private final StatefulSet adding;

    PersistenceRollbackTest() {
        cluster.getSpec().setReplicas(1);
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setPersistence(PersistenceMode.None);
        StatefulSet first = apply(Optional.empty(), RolloutProgress.none(), "old");
        before = apply(Optional.of(first), new RolloutProgress(Optional.empty(), Set.of("shop")), "old");
        cluster.getSpec().setPersistence(Specs.persistent().getSpec().getPersistence());
        adding = apply(Optional.of(before), RolloutProgress.none(), "new");
    }

    @Test
    void aPendingReplicaReturnsToItsTemplateWithoutAVolume() {
        List<Pod> pods = List.of(pod(before, 0, true), pod(adding, 1, false));
        List<PersistentVolumeClaim> claims = List.of(claim(0, null), claim(1, null));
        assertThat(reconcile(START.plus(DEADLINE), pods, claims, primary(0), stopped(1)))
                .matches(SetReplacement::hasClaims);

        StatefulSet next = reconcile(LATE, pods, claims, primary(0), stopped(1));

        assertThat(next.getSpec()).isEqualTo(before.getSpec());
        assertThat(SetReplacement.isNeeded(adding, next)).isTrue();
        assertThat(TemplateRollback.refusal(next, "").orElseThrow().failure()).contains("shop-1 did not become ready");
        assertThat(apply(Optional.of(next), RolloutProgress.none(), "old").getSpec())
                .as("the edit is not repeated without an approval")
                .isEqualTo(before.getSpec());
    }

    @Test
    void aBoundClaimAllowsTheRollbackWhileAPrimaryWithoutAVolumeServes() {
        List<Pod> pods = List.of(pod(before, 0, true), pod(adding, 1, false));

        assertThat(reconcile(LATE, pods, List.of(claim(1, "pv")), primary(0), stopped(1))
                        .getSpec())
                .isEqualTo(before.getSpec());
    }

    @Test
    void podsThatHaveNeverHadAVolumeAreRolledBackWithoutAPrimary() {
        List<Pod> pods = List.of(pod(adding, 0, false), pod(adding, 1, false));

        assertThat(reconcile(LATE, pods, List.of(claim(0, null), claim(1, null)), stopped(0), stopped(1))
                        .getSpec())
                .isEqualTo(before.getSpec());
    }

    @Test
    void theVolumesStayWhileTheOnlyPodWithDataRestarts() {
        List<PersistentVolumeClaim> claims = List.of(claim(0, null), claim(1, "pv"));
        Pod pending = pod(adding, 0, false);

        assertThat(reconcile(LATE, List.of(pending), claims, stopped(0), stopped(1))
                        .getSpec())
                .as("the primary's pod is being recreated")
                .isEqualTo(adding.getSpec());
        assertThat(reconcile(LATE, List.of(pending, pod(adding, 1, false)), claims, stopped(0), primary(1))
                        .getSpec())
                .as("the primary is not ready yet")
                .isEqualTo(adding.getSpec());
    }

    @Test
    void inClusterModeEveryShardNeedsAPrimaryWithoutAVolume() {
        ModelCluster model = new ModelCluster(new ShardsSpec(3, 0, 5000, true, false, ""), 3);
        for (int round = 0; round < 10; round++) {
            ShardsPlanner.plan(model.view(), model.spec)
                    .steps()
                    .forEach(step -> new ModelSteps(model, ModelSteps.NEVER_KILLED).execute(step));
            model.settle();
        }
        Optional<SlotOwnership> slots = Optional.of(SlotOwnership.of(model.view()));
        Set<String> primaries = Set.of("shop-0", "shop-1", "shop-2");
        List<PersistentVolumeClaim> claims = List.of(claim(2, "pv"));
        List<Pod> allWithout = List.of(pod(before, 0, true), pod(before, 1, true), pod(before, 2, true));
        List<Pod> oneWith = List.of(pod(before, 0, true), pod(before, 1, true), pod(adding, 2, true));

        assertThat(VolumeRollback.risksData(cluster, adding, allWithout, claims, primaries, slots))
                .isFalse();
        assertThat(VolumeRollback.risksData(cluster, adding, oneWith, claims, primaries, slots))
                .isTrue();
    }

    @Test
    void otherRollbacksAreNotRestricted() {
        assertThat(VolumeRollback.risksData(
                        cluster, before, List.of(), List.of(claim(1, "pv")), Set.of(), Optional.empty()))
                .isFalse();
    }

    /** Returns the StatefulSet that follows the one with claim templates. */
    private StatefulSet reconcile(Instant now, List<Pod> pods, List<PersistentVolumeClaim> claims, NodeView... nodes) {
        ClusterObservation observed = observe(nodes);
        RolloutProgress progress = new RollingUpdate(RollingSet.none(), RollingSet.of(adding, pods))
                .progress(observed.primaries(), Set.of(), DEADLINE, now);
        boolean held = VolumeRollback.risksData(cluster, adding, pods, claims, observed.primaries(), Optional.empty());
        return apply(Optional.of(adding), held ? RolloutProgress.none() : progress, "next");
    }

    private ClusterObservation observe(NodeView... nodes) {
        String watched = Stream.of(nodes)
                .filter(NodeView::isPrimary)
                .map(NodeView::ip)
                .findFirst()
                .orElse("10.0.0.1");
        return ClusterObservation.of(cluster, view(cluster, List.of(nodes), watched), 2);
    }

    private StatefulSet apply(Optional<StatefulSet> actual, RolloutProgress progress, String revision) {
        StatefulSet wanted = RedisStatefulSet.desired(cluster, "redis", 2, NodeConfig.initial(cluster));
        StatefulSet set =
                DataClaims.keep(TemplateRollback.decide(wanted, actual, progress, "", false), actual.stream(), true);
        set.getMetadata().setUid("set");
        set.getMetadata().setGeneration(1L);
        set.setStatus(new StatefulSetStatusBuilder()
                .withObservedGeneration(1L)
                .withUpdateRevision(revision)
                .build());
        return set;
    }

    private static Pod pod(StatefulSet set, int ordinal, boolean ready) {
        return new PodBuilder(PodAdmission.pod(set, set.getSpec().getTemplate(), "shop-" + ordinal))
                .editMetadata()
                .withCreationTimestamp(START.toString())
                .addToLabels(ClusterPods.REVISION, set.getStatus().getUpdateRevision())
                .endMetadata()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready ? "True" : "False")
                .endCondition()
                .endStatus()
                .build();
    }

    private static PersistentVolumeClaim claim(int ordinal, String volume) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName("data-shop-" + ordinal)
                .endMetadata()
                .withNewSpec()
                .withVolumeName(volume)
                .endSpec()
                .build();
    }
}
