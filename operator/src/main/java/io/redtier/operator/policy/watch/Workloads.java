package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.redtier.compiler.injection.InjectedPod;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.operator.policy.watch.Informers.WatchedObjects;
import io.redtier.runtime.document.Workload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Which workloads there are. Thread-safe once its informers are added. */
final class Workloads {

    private final KubernetesClient client;
    private final WatchScope scope;
    private final Consumer<Workload> changed;
    private final Map<String, WatchedObjects<? extends HasMetadata>> byKind = new HashMap<>();

    /** @param changed told of each workload that has come, gone, scaled to or from zero, or got another ready pod; called from the watching threads */
    Workloads(KubernetesClient client, WatchScope scope, Consumer<Workload> changed) {
        this.client = client;
        this.scope = scope;
        this.changed = changed;
    }

    void addTo(Informers informers) {
        var apps = client.apps();
        add(informers, scope.all(apps.deployments()), Deployment.class, "spec.replicas", "status.readyReplicas");
        add(informers, scope.all(apps.statefulSets()), StatefulSet.class, "spec.replicas", "status.readyReplicas");
        add(
                informers,
                scope.all(apps.daemonSets()),
                DaemonSet.class,
                "status.desiredNumberScheduled",
                "status.numberReady");
        byKind.put(
                InjectedPod.CRON_JOB,
                informers.addFields(
                        scope.all(client.batch().v1().cronjobs()), CronJob.class, client, this::workloadChanged));
    }

    private <T extends HasMetadata> void add(
            Informers informers,
            List<? extends Informable<T>> objects,
            Class<T> type,
            String desiredPods,
            String readyPods) {
        byKind.put(
                type.getSimpleName(),
                informers.addFields(
                        objects, type, client, this::workloadChanged, "spec.selector", desiredPods, readyPods));
    }

    /** Whether a workload exists. */
    boolean exists(Workload workload) {
        WatchedObjects<? extends HasMetadata> known = byKind.get(workload.kind());
        return known != null && known.stored(workload.namespace(), workload.name()) != null;
    }

    /** Returns the resource version of the object that counts its ready pods; empty if that object is not watched. */
    Optional<String> version(Workload workload) {
        return Optional.ofNullable(podOwner(workload))
                .filter(owner -> !(owner instanceof CronJob))
                .map(owner -> owner.getMetadata().getResourceVersion());
    }

    /** Returns the selector of its pods; empty if it does not exist or is of another kind. */
    Optional<LabelSelector> selector(Workload workload) {
        return selector(podOwner(workload));
    }

    private static Optional<LabelSelector> selector(HasMetadata owner) {
        if (owner instanceof Deployment deployment) {
            return Optional.ofNullable(deployment.getSpec().getSelector());
        }
        if (owner instanceof StatefulSet set) {
            return Optional.ofNullable(set.getSpec().getSelector());
        }
        return owner instanceof DaemonSet set
                ? Optional.ofNullable(set.getSpec().getSelector())
                : Optional.empty();
    }

    /** Returns whether the workload asks for no pods. */
    boolean isScaledToZero(Workload workload) {
        return wantsNoPods(find(workload));
    }

    private static boolean wantsNoPods(HasMetadata owner) {
        if (owner instanceof Deployment deployment) {
            return Objects.equals(deployment.getSpec().getReplicas(), 0);
        }
        if (owner instanceof StatefulSet set) {
            return Objects.equals(set.getSpec().getReplicas(), 0);
        }
        return owner instanceof DaemonSet set
                && set.getStatus() != null
                && Objects.equals(set.getStatus().getDesiredNumberScheduled(), 0);
    }

    private static Optional<Integer> ready(HasMetadata owner) {
        if (owner instanceof Deployment deployment) {
            return Optional.ofNullable(deployment.getStatus()).map(DeploymentStatus::getReadyReplicas);
        }
        if (owner instanceof StatefulSet set) {
            return Optional.ofNullable(set.getStatus()).map(StatefulSetStatus::getReadyReplicas);
        }
        return owner instanceof DaemonSet set
                ? Optional.ofNullable(set.getStatus()).map(DaemonSetStatus::getNumberReady)
                : Optional.empty();
    }

    private HasMetadata podOwner(Workload workload) {
        return find(
                RateLimitService.is(workload)
                        ? new Workload(workload.namespace(), "Deployment", RateLimitService.NAME)
                        : workload);
    }

    private HasMetadata find(Workload workload) {
        WatchedObjects<? extends HasMetadata> known = byKind.get(workload.kind());
        return known == null ? null : known.get(workload.namespace(), workload.name());
    }

    private void workloadChanged(HasMetadata before, HasMetadata after) {
        if (before == null
                || after == null
                || wantsNoPods(before) != wantsNoPods(after)
                || ready(after).orElse(0) > ready(before).orElse(0)) {
            HasMetadata object = after == null ? before : after;
            changed.accept(new Workload(
                    object.getMetadata().getNamespace(),
                    object.getKind(),
                    object.getMetadata().getName()));
        }
    }
}
