package io.redtier.operator.rediscluster.rollout;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.admission.PodAdmission;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Checks that admission will accept the replacement of a pod: once for all pods before a StatefulSet gets a new
 * template, and again for each pod before it is deleted. Valid for one reconciliation.
 */
public record ReplacementCheck(
        RedisCluster cluster, Collection<StatefulSet> statefulSets, Collection<Pod> pods, KubernetesClient client) {

    /** On a StatefulSet that keeps its template: why pods of the requested template would be rejected. */
    public static final String REJECTED = "redtier.io/rejected-because";

    /** On a RedisCluster: {@code "true"} turns the check off, for policies that reject only the operator's dry run. */
    static final String SKIP = "redtier.io/skip-admission-check";

    public static ReplacementCheck of(RedisCluster cluster, Context<RedisCluster> context) {
        return new ReplacementCheck(
                cluster,
                context.getSecondaryResources(StatefulSet.class),
                context.getSecondaryResources(Pod.class),
                context.getClient());
    }

    /** Returns whether the last check has made a StatefulSet keep its template. */
    public static boolean hasRejected(StatefulSet set) {
        return TemplateRollback.annotations(set).containsKey(REJECTED);
    }

    /** Returns why {@code actual} must keep its working template instead of getting that of {@code wanted}. */
    public Optional<String> ofTemplate(StatefulSet wanted, StatefulSet actual) {
        if (isSkipped()
                || !TemplateRollback.hasWorked(actual)
                || TemplateRollback.isOnTrial(actual)
                || !TemplateRollback.isNews(wanted, actual, ClusterSpec.approved(cluster))) {
            return Optional.empty();
        }
        List<Pod> replaced = podsOf(actual);
        // An edit that adds persistence also changes the claim templates, from which the pod gets its volume.
        StatefulSet next = new StatefulSetBuilder(actual)
                .editSpec()
                .withVolumeClaimTemplates(wanted.getSpec().getVolumeClaimTemplates())
                .endSpec()
                .build();
        return replaced.isEmpty()
                ? Optional.empty()
                : PodAdmission.ofReplacing(
                        client,
                        next,
                        wanted.getSpec().getTemplate(),
                        actual.getSpec().getTemplate(),
                        replaced);
    }

    /** Returns why a step must not run, with the remedy; empty unless it deletes a pod that would not come back. */
    public Optional<String> ofStep(Step step) {
        if (isSkipped() || !(step instanceof Restart restart)) {
            return Optional.empty();
        }
        for (StatefulSet set : ClusterPods.owned(cluster, statefulSets)) {
            List<Pod> deleted = podsOf(set).stream()
                    .filter(pod ->
                            pod.getMetadata().getName().equals(restart.pod().name()))
                    .toList();
            if (!deleted.isEmpty()) {
                return PodAdmission.ofReplacing(
                                client, set, set.getSpec().getTemplate(), TemplateRollback.lastWorking(set), deleted)
                        .map(why -> describe("Pod not replaced: ", why, set));
            }
        }
        return Optional.empty();
    }

    /** Returns why a StatefulSet has kept its template, with the remedy; empty if none has. */
    public Optional<String> keptTemplate() {
        return ClusterPods.owned(cluster, statefulSets).stream()
                .sorted(Comparator.comparing(set -> set.getMetadata().getName()))
                .flatMap(set -> Optional.ofNullable(set.getMetadata().getAnnotations())
                        .map(annotations -> annotations.get(REJECTED))
                        .map(why -> describe("Rollout not started: ", why, set))
                        .stream())
                .findFirst();
    }

    private String describe(String effect, String why, StatefulSet set) {
        return effect + why + ". "
                + RejectedPods.remedy(cluster, set.getMetadata().getName());
    }

    /** Returns the pods with the highest ordinal first, as a rolling update replaces them. */
    private List<Pod> podsOf(StatefulSet set) {
        return pods.stream()
                .filter(pod -> pod.hasOwnerReferenceFor(set.getMetadata().getUid()))
                .sorted(Comparator.comparing(
                                (Pod pod) -> pod.getMetadata().getName().length())
                        .thenComparing(pod -> pod.getMetadata().getName())
                        .reversed())
                .toList();
    }

    private boolean isSkipped() {
        return Optional.ofNullable(cluster.getMetadata().getAnnotations())
                .filter(annotations -> "true".equals(annotations.get(SKIP)))
                .isPresent();
    }
}
