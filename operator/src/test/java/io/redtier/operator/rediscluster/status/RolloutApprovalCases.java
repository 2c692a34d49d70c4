package io.redtier.operator.rediscluster.status;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.ObservedNodes;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.maintenance.MaintenanceWindow;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.DataVolumes.DeletedClaim;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.KubernetesFaults;
import io.redtier.operator.rediscluster.observation.VolumeReplacement;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.rollout.RolloutProgress;
import io.redtier.operator.rediscluster.rollout.TemplateRollback;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Situations of a rolling update that need an approval. */
public final class RolloutApprovalCases {

    private RolloutApprovalCases() {}

    static ApprovalCase onlyCopyInMemory() {
        return restart(Specs.standalone(), List.of());
    }

    static ApprovalCase deletedClaim() {
        RedisCluster cluster = Specs.standalone();
        cluster.getSpec().setPersistence(Specs.persistent().getSpec().getPersistence());
        return restart(cluster, List.of(new DeletedClaim("shop-0", "data-shop-0", "claim", "pv-0")));
    }

    static ApprovalCase rolledBack() {
        RedisCluster cluster = Specs.sentinel();
        StatefulSet proven = apply(
                "good",
                apply("good", null, RolloutProgress.none(), ""),
                new RolloutProgress(Optional.empty(), Set.of("shop")),
                "");
        StatefulSet failed = apply(
                "late",
                apply("late", proven, RolloutProgress.none(), ""),
                new RolloutProgress(Optional.of("shop-2 does not start"), Set.of()),
                "");
        return new ApprovalCase(cluster, () -> {
            String approved = ClusterSpec.approved(cluster);
            StatefulSet next = apply("late", failed, RolloutProgress.none(), approved);
            Rollout rollout = new Rollout(
                    ApprovalCase.rollout().rollingUpdate(), false, TemplateRollback.refusal(next, approved), false);
            return new ApprovalCase.Outcome(
                    ApprovalCase.state(ApprovalCase.healthy(), Optional.empty(), rollout),
                    List.of(),
                    next.getSpec()
                            .getTemplate()
                            .getSpec()
                            .getContainers()
                            .get(0)
                            .getImage()
                            .equals("late"));
        });
    }

    private static StatefulSet apply(String image, StatefulSet actual, RolloutProgress progress, String approved) {
        StatefulSet wanted = Serialization.unmarshal("""
                metadata: {name: shop}
                spec: {replicas: 3, template: {spec: {containers: [{name: redis, image: %s}]}}}
                """.formatted(image), StatefulSet.class);
        return TemplateRollback.decide(wanted, Optional.ofNullable(actual), progress, approved, false);
    }

    private static ApprovalCase restart(RedisCluster cluster, List<DeletedClaim> claims) {
        ClusterView view = new ClusterView(List.of(ObservedNodes.primary(0)), List.of(), "shop-0", "");
        RollingUpdate update = ApprovalCase.rollout(
                        new RollingPod("shop-0", "1", false, true, false, ApprovalCase.START, Optional.empty(), false))
                .rollingUpdate();
        return new ApprovalCase(cluster, () -> {
            ClusterObservation observed = ClusterObservation.of(cluster, view, 1)
                    .with(update, MaintenanceWindow.ALWAYS, Duration.ofMinutes(10), ApprovalCase.START);
            VolumeReplacement.Result result = VolumeReplacement.plan(cluster, observed, update, claims);
            ClusterState state = ApprovalCase.state(result.observation())
                    .with(new KubernetesFaults(result.problem(), List.of(), Optional.empty()));
            return new ApprovalCase.Outcome(
                    state, List.of(), state.plan().steps().stream().anyMatch(step -> step.describe()
                            .equals("Restart shop-0")));
        });
    }
}
