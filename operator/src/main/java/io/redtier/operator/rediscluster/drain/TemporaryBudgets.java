package io.redtier.operator.rediscluster.drain;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.metadata.LiveMetadata;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.resources.DisruptionBudgets.RedisDisruptionBudget;
import io.redtier.operator.rediscluster.resources.OwnedMetadata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Moves the {@link SparePods} to temporary PodDisruptionBudgets, and back.
 *
 * <p>Kubernetes fails the eviction of a pod that is in two budgets, and does not protect a pod that is in none. A label therefore
 * moves a pod, which is atomic, and a budget is created or deleted only while it selects no pod. The replacement of an evicted
 * pod has no label, so the budget of the pods in sync allows only one eviction, also if the operator stops.
 *
 * @param pods the RedisCluster's Redis pods
 * @param budgets all budgets that the RedisCluster owns
 */
record TemporaryBudgets(
        RedisCluster cluster, SparePods spare, Collection<Pod> pods, Collection<PodDisruptionBudget> budgets) {

    /** Reads the objects from the API server, because a cache may lack the latest labels. */
    static TemporaryBudgets read(RedisCluster cluster, SparePods spare, KubernetesClient client) {
        String namespace = cluster.getMetadata().getNamespace();
        Map<String, String> labels = Labels.selector(cluster.getMetadata().getName(), Labels.REDIS);
        return new TemporaryBudgets(
                cluster,
                spare,
                client.pods().inNamespace(namespace).withLabels(labels).list().getItems(),
                client
                        .resources(PodDisruptionBudget.class)
                        .inNamespace(namespace)
                        .withLabels(labels)
                        .list()
                        .getItems()
                        .stream()
                        .filter(budget -> budget.hasOwnerReferenceFor(cluster))
                        .toList());
    }

    boolean areCurrent() {
        return haveWantedBudgets() && pods.stream().allMatch(pod -> Objects.equals(label(pod), spare.label(pod)));
    }

    /**
     * Makes the next changes, and returns whether outdated budgets now select no pod and wait for their deletion.
     *
     * @param mayDelete whether that wait is over
     */
    boolean advance(KubernetesClient client, boolean mayDelete) {
        boolean usable = haveWantedBudgets() && permanentBudgetReleasesPods();
        List<Pod> leaving = pods.stream()
                .filter(pod -> label(pod) != null && !(usable && label(pod).equals(spare.label(pod))))
                .toList();
        if (!leaving.isEmpty()) {
            leaving.forEach(pod -> move(pod, null, client));
        } else if (usable) {
            pods.stream()
                    .filter(pod -> label(pod) == null && spare.label(pod) != null)
                    .forEach(pod -> move(pod, spare.label(pod), client));
        } else {
            List<PodDisruptionBudget> outdated = without(existing(), wanted());
            if (!outdated.isEmpty() && !mayDelete) {
                return true;
            }
            outdated.forEach(budget -> client.resource(budget).delete());
            without(wanted(), existing())
                    .forEach(budget -> client.resource(budget).create());
        }
        return false;
    }

    private boolean haveWantedBudgets() {
        return without(existing(), wanted()).isEmpty()
                && without(wanted(), existing()).isEmpty();
    }

    /** While the spec cannot be applied, the permanent budget may still have an older operator's selector. */
    private boolean permanentBudgetReleasesPods() {
        PodDisruptionBudget permanent = RedisDisruptionBudget.desired(cluster);
        return without(List.of(permanent), budgets).isEmpty();
    }

    private List<PodDisruptionBudget> existing() {
        Set<String> names = Set.of(
                ClusterNames.temporaryBudget(cluster, Labels.IN_SYNC),
                ClusterNames.temporaryBudget(cluster, Labels.UNREADY));
        return budgets.stream()
                .filter(budget -> names.contains(budget.getMetadata().getName()))
                .toList();
    }

    private List<PodDisruptionBudget> wanted() {
        List<PodDisruptionBudget> wanted = new ArrayList<>();
        if (!spare.inSync().isEmpty()) {
            wanted.add(budget(Labels.IN_SYNC, spare.inSync().size() - 1, null));
        }
        if (!spare.unready().isEmpty()) {
            wanted.add(budget(Labels.UNREADY, spare.unready().size(), "AlwaysAllow"));
        }
        return wanted;
    }

    /** Kubernetes would relate {@code maxUnavailable} to the whole StatefulSet. */
    private PodDisruptionBudget budget(String label, int minAvailable, String unhealthyPods) {
        return new PodDisruptionBudgetBuilder()
                .withMetadata(
                        OwnedMetadata.withOwner(cluster, ClusterNames.temporaryBudget(cluster, label), Labels.REDIS))
                .withNewSpec()
                .withMinAvailable(new IntOrString(minAvailable))
                .withUnhealthyPodEvictionPolicy(unhealthyPods)
                .withNewSelector()
                .addToMatchLabels(Labels.selector(cluster.getMetadata().getName(), Labels.REDIS))
                .addToMatchLabels(Labels.BUDGET, label)
                .endSelector()
                .endSpec()
                .build();
    }

    private static List<PodDisruptionBudget> without(
            List<PodDisruptionBudget> all, Collection<PodDisruptionBudget> others) {
        return all.stream()
                .filter(one -> others.stream().noneMatch(other -> isSame(one, other)))
                .toList();
    }

    private static boolean isSame(PodDisruptionBudget one, PodDisruptionBudget other) {
        return one.getMetadata().getName().equals(other.getMetadata().getName())
                && Objects.equals(one.getSpec().getSelector(), other.getSpec().getSelector())
                && Objects.equals(
                        one.getSpec().getMinAvailable(), other.getSpec().getMinAvailable());
    }

    private static String label(Pod pod) {
        return pod.getMetadata().getLabels().get(Labels.BUDGET);
    }

    private static void move(Pod pod, String label, KubernetesClient client) {
        client.resource(pod).patch(PatchContext.of(PatchType.JSON_MERGE), LiveMetadata.budgetPatch(pod, label));
    }
}
