package io.redtier.operator.rediscluster.execution;

import static java.net.HttpURLConnection.HTTP_CONFLICT;

import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.Eviction;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.redtier.compiler.rules.LabelSelectors;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Deletes or evicts the pods that a plan replaces. {@code remove} returns whether its request has removed the pod. A pod that has
 * changed since it was observed stays, and the next observation decides again. Thread-safe.
 */
final class PodRemoval {

    private static final Logger LOG = Logger.getLogger(PodRemoval.class);

    private final KubernetesClient client;
    private final Slot<Refusal> refusals;

    private record Refusal(String pod, String budget) {}

    PodRemoval(ClusterMemory memory, KubernetesClient client) {
        this.client = client;
        this.refusals = memory.slot();
    }

    /** Returns the PodDisruptionBudget that has refused the last eviction of a pod. */
    Optional<String> refusingBudget(String clusterUid, String pod) {
        return Optional.ofNullable(refusals.get(clusterUid))
                .filter(refusal -> refusal.pod().equals(pod))
                .map(Refusal::budget);
    }

    boolean remove(String namespace, String clusterUid, Restart restart) {
        boolean removed = restart.evicts()
                ? evict(namespace, clusterUid, restart)
                : delete(namespace, restart.pod().name(), restart.pod().version());
        if (removed) {
            refusals.remove(clusterUid);
        }
        return removed;
    }

    boolean remove(String namespace, NodeView node) {
        Pod pod = client.pods().inNamespace(namespace).withName(node.pod()).get();
        return pod != null
                && pod.getMetadata().getUid().equals(node.uid())
                && delete(namespace, node.pod(), pod.getMetadata().getResourceVersion());
    }

    /** Returns whether a pod has been deleted since it was observed; false if the API server does not answer. */
    boolean isRemoved(String namespace, NodeView node) {
        try {
            Pod pod = withoutRetries()
                    .pods()
                    .inNamespace(namespace)
                    .withName(node.pod())
                    .get();
            return pod == null
                    || pod.isMarkedForDeletion()
                    || !pod.getMetadata().getUid().equals(node.uid());
        } catch (KubernetesClientException e) {
            LOG.debugf(e, "Cannot read pod %s/%s", namespace, node.pod());
            return false;
        }
    }

    private boolean evict(String namespace, String clusterUid, Restart restart) {
        String name = restart.pod().name();
        String version = restart.pod().version();
        // The version is no precondition of the eviction: Kubernetes charges the budget for two minutes even if one
        // fails.
        Pod pod = client.pods().inNamespace(namespace).withName(name).get();
        if (pod == null || !pod.getMetadata().getResourceVersion().equals(version)) {
            return false;
        }
        refusals.remove(clusterUid);
        List<PodDisruptionBudget> budgets = budgetsOf(pod);
        // Kubernetes evicts no pod that is in two budgets, and a foreign budget may never allow an eviction.
        if (budgets.size() != 1 || !budgets.getFirst().hasOwnerReferenceFor(clusterUid)) {
            return delete(namespace, name, version);
        }
        try {
            requestEviction(pod);
            return true;
        } catch (KubernetesClientException e) {
            return switch (EvictionFailure.of(e)) {
                case POD_CHANGED -> false;
                case BUDGET -> {
                    refusals.put(
                            clusterUid,
                            new Refusal(name, budgets.getFirst().getMetadata().getName()));
                    yield false;
                }
                case FORBIDDEN -> {
                    LOG.warnf("Cannot evict pod %s/%s, so it is deleted instead: %s", namespace, name, e.getMessage());
                    yield delete(namespace, name, version);
                }
                case UNDECIDED -> throw e;
            };
        }
    }

    private List<PodDisruptionBudget> budgetsOf(Pod pod) {
        return client
                .resources(PodDisruptionBudget.class)
                .inNamespace(pod.getMetadata().getNamespace())
                .list()
                .getItems()
                .stream()
                .filter(budget -> LabelSelectors.matches(
                        budget.getSpec().getSelector(), pod.getMetadata().getLabels()))
                .toList();
    }

    /** By the time of a retry, the observation would be outdated. */
    private KubernetesClient withoutRetries() {
        return client.newClient(
                        new RequestConfigBuilder(client.getConfiguration().getRequestConfig())
                                .withRequestRetryBackoffLimit(0)
                                .build())
                .adapt(KubernetesClient.class);
    }

    /** The client's own method for evictions hides the cause of a 429. */
    private void requestEviction(Pod pod) {
        String namespace = pod.getMetadata().getNamespace();
        String name = pod.getMetadata().getName();
        Eviction eviction = new EvictionBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .endMetadata()
                .withDeleteOptions(new DeleteOptionsBuilder()
                        .withNewPreconditions(null, pod.getMetadata().getUid())
                        .build())
                .build();
        withoutRetries().raw("/api/v1/namespaces/" + namespace + "/pods/" + name + "/eviction", "POST", eviction);
    }

    private boolean delete(String namespace, String pod, String resourceVersion) {
        try {
            return !client.resource(new PodBuilder()
                            .withNewMetadata()
                            .withName(pod)
                            .withNamespace(namespace)
                            .endMetadata()
                            .build())
                    .lockResourceVersion(resourceVersion)
                    .delete()
                    .isEmpty();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HTTP_CONFLICT) {
                throw e;
            }
            return false;
        }
    }
}
