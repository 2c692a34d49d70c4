package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.redtier.operator.policy.routes.RateLimitService;
import io.redtier.operator.policy.watch.Informers.WatchedObjects;
import io.redtier.runtime.document.Workload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Which workloads there are. Thread-safe once its informers are added. */
final class Workloads {

    private final KubernetesClient client;
    private final WatchScope scope;
    private final Consumer<Workload> changed;
    private final Map<String, WatchedObjects<? extends HasMetadata>> byKind = new HashMap<>();

    /** @param changed told of each workload that has come or gone; called from the watching threads */
    Workloads(KubernetesClient client, WatchScope scope, Consumer<Workload> changed) {
        this.client = client;
        this.scope = scope;
        this.changed = changed;
    }

    void addTo(Informers informers) {
        var apps = client.apps();
        add(informers, scope.all(apps.deployments()), Deployment.class, "status.readyReplicas");
        add(informers, scope.all(apps.statefulSets()), StatefulSet.class, "status.readyReplicas");
        add(informers, scope.all(apps.daemonSets()), DaemonSet.class, "status.numberReady");
    }

    private <T extends HasMetadata> void add(
            Informers informers, List<? extends Informable<T>> objects, Class<T> type, String readyPods) {
        byKind.put(
                type.getSimpleName(),
                informers.addFields(objects, type, client, this::workloadChanged, "spec.selector", readyPods));
    }

    /** Whether a workload exists. */
    boolean exists(Workload workload) {
        return find(workload) != null;
    }

    /** Its ready pods; empty if it does not exist or is of another kind. */
    Optional<ReadyPods.Count> readyPods(Workload workload) {
        HasMetadata found = find(
                RateLimitService.is(workload)
                        ? new Workload(workload.namespace(), "Deployment", RateLimitService.NAME)
                        : workload);
        if (found instanceof Deployment deployment) {
            return count(
                    deployment.getStatus(),
                    DeploymentStatus::getReadyReplicas,
                    deployment.getSpec().getSelector());
        }
        if (found instanceof StatefulSet set) {
            return count(
                    set.getStatus(),
                    StatefulSetStatus::getReadyReplicas,
                    set.getSpec().getSelector());
        }
        return found instanceof DaemonSet set
                ? count(
                        set.getStatus(),
                        DaemonSetStatus::getNumberReady,
                        set.getSpec().getSelector())
                : Optional.empty();
    }

    private static <S> Optional<ReadyPods.Count> count(S status, Function<S, Integer> ready, LabelSelector selector) {
        return Optional.ofNullable(status).map(ready).map(pods -> new ReadyPods.Count(pods, selector));
    }

    private HasMetadata find(Workload workload) {
        WatchedObjects<? extends HasMetadata> known = byKind.get(workload.kind());
        return known == null ? null : known.get(workload.namespace(), workload.name());
    }

    private void workloadChanged(HasMetadata before, HasMetadata after) {
        if (before == null || after == null) {
            HasMetadata object = before == null ? after : before;
            changed.accept(new Workload(
                    object.getMetadata().getNamespace(),
                    object.getKind(),
                    object.getMetadata().getName()));
        }
    }
}
