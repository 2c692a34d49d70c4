package io.redtier.operator.rediscluster.rollout;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.admission.PodAdmission;
import io.redtier.operator.rediscluster.memory.LastResults;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.DataVolumes;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.rollout.RejectedPods.Rejection;
import io.redtier.operator.rediscluster.rollout.TemplateRollback.Refusal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * State of a rollout: how far pods of a newer template have replaced those of an earlier one. Immutable; built by pure
 * functions.
 *
 * @param rollingUpdate the pods
 * @param onTrial whether all pods have not yet been ready with it
 * @param refusal the template that failed and is not rolled out; empty when the one that the spec asks for is in force
 * @param needsCopies whether primaries are to be replaced, now, when a template that has failed is corrected, or
 *     because a claim is being deleted, and a person has not allowed that it happens without a copy of their data
 */
public record Rollout(RollingUpdate rollingUpdate, boolean onTrial, Optional<Refusal> refusal, boolean needsCopies) {

    public static Rollout of(RedisCluster cluster, Context<RedisCluster> context) {
        return of(
                cluster,
                context.getSecondaryResources(StatefulSet.class),
                context.getSecondaryResources(Pod.class),
                context);
    }

    /** Returns the rollout for a caller that needs the same versions of the StatefulSets and pods. */
    public static Rollout of(
            RedisCluster cluster,
            Collection<StatefulSet> statefulSets,
            Collection<Pod> pods,
            Context<RedisCluster> context) {
        return LastResults.of(
                context,
                Inputs.of(cluster, statefulSets, pods, context.getSecondaryResources(PersistentVolumeClaim.class)));
    }

    public static Rollout of(RedisCluster cluster, Collection<StatefulSet> statefulSets, Collection<Pod> pods) {
        return Inputs.of(cluster, statefulSets, pods, List.of()).compute();
    }

    private record Inputs(
            String dataName,
            String sentinelName,
            String approved,
            String edit,
            List<StatefulSet> owned,
            List<Pod> pods,
            boolean replacesVolumes)
            implements LastResults.Computation<Rollout> {

        static Inputs of(
                RedisCluster cluster,
                Collection<StatefulSet> statefulSets,
                Collection<Pod> pods,
                Collection<PersistentVolumeClaim> claims) {
            return new Inputs(
                    ClusterNames.primary(cluster),
                    ClusterNames.sentinel(cluster),
                    ClusterSpec.approved(cluster),
                    Rollout.edit(cluster),
                    ClusterPods.owned(cluster, statefulSets),
                    List.copyOf(pods),
                    !DataVolumes.deletedClaims(cluster, claims).isEmpty());
        }

        @Override
        public Rollout compute() {
            RollingSet data = set(dataName, owned, pods);
            return new Rollout(
                    new RollingUpdate(set(sentinelName, owned, pods), data),
                    owned.stream().anyMatch(TemplateRollback::isOnTrial),
                    owned.stream()
                            .flatMap(set -> TemplateRollback.refusal(set, approved).stream())
                            .findFirst(),
                    (replacesVolumes || needsCopies(data, owned, approved))
                            && !new SoleCopies(Map.of(), edit, approved, "").isApproved(data.template()));
        }
    }

    /** While a template is refused, replicas that do not run with the previous one either are of no use. */
    private static boolean needsCopies(RollingSet data, List<StatefulSet> owned, String approved) {
        return data.isRolling()
                || data.pods().stream().allMatch(pod -> pod.failure().isEmpty())
                        && owned.stream()
                                .filter(set -> set.getMetadata().getName().equals(data.name()))
                                .anyMatch(set ->
                                        TemplateRollback.refusal(set, approved).isPresent());
    }

    /** What stands for the spec as it is now. */
    public static String edit(RedisCluster cluster) {
        return cluster.getMetadata().getUid() + "/" + cluster.getMetadata().getGeneration();
    }

    private static RollingSet set(String name, List<StatefulSet> owned, Collection<Pod> pods) {
        return owned.stream()
                .filter(set -> set.getMetadata().getName().equals(name))
                .findFirst()
                .map(set -> RollingSet.of(set, pods))
                .orElseGet(RollingSet::none);
    }

    public boolean isUnderWay() {
        return rollingUpdate.isUnderWay() || onTrial;
    }

    /** Returns the failure of a new template whose replicas cannot copy their primary, while a rollback is possible. */
    public Optional<String> failureOfReplicas(List<NodeView> nodes, Set<String> primaries) {
        return new StrandedReplicas(rollingUpdate.data(), nodes, primaries)
                .failure()
                .filter(failure -> rollingUpdate.canRollBack(primaries));
    }

    /**
     * Returns the failure of a new template whose pod was rejected after the pod that it replaces had been deleted.
     *
     * @param primaries names of the pods that are primaries
     */
    public Optional<String> failure(List<Rejection> rejections, Set<String> primaries) {
        return rejections.stream()
                .filter(rejection -> TemplateRollback.isOnTrial(rejection.set()))
                .filter(rejection -> !PodAdmission.isOutage(rejection.message()))
                .filter(rejection -> rejection.ordinal()
                        < TemplateRollback.settled(rejection.set()).orElse(Integer.MAX_VALUE))
                .filter(rejection -> rejection
                                .setName()
                                .equals(rollingUpdate.sentinels().name())
                        || rejection.setName().equals(rollingUpdate.data().name())
                                && rollingUpdate.canRollBack(primaries))
                .map(Rejection::message)
                .findFirst();
    }
}
