package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.redtier.compiler.injection.InjectedPod;
import io.redtier.compiler.injection.SidecarBypassCheck;
import io.redtier.operator.apiclient.Placeholder;
import io.redtier.operator.policy.watch.Informers.WatchedObjects;
import io.redtier.operator.webhook.SidecarEviction;
import io.redtier.runtime.document.Workload;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pods that ask for the sidecar, and the Services that lead to them or past it. Thread-safe once its informers run.
 */
public final class InjectedPods {

    private static final String BY_WORKLOAD = "workload";

    private final KubernetesClient client;
    private final WatchScope scope;
    private final Consumer<Workload> concerned;
    private WatchedObjects<Pod> pods;
    private WatchedObjects<Service> services;

    /** @param concerned told of each workload for which something has changed; called from the watching threads */
    InjectedPods(KubernetesClient client, WatchScope scope, Consumer<Workload> concerned) {
        this.client = client;
        this.scope = scope;
        this.concerned = concerned;
    }

    void addTo(Informers informers) {
        pods = informers.addFields(
                scope.all(client.pods(), all -> all.withLabel(InjectedPod.LABEL)
                        .withLabelNotIn(InjectedPod.LABEL, InjectedPod.MOUNT)),
                Pod.class,
                client,
                this::podChanged,
                "metadata.labels",
                "metadata.annotations",
                "metadata.ownerReferences",
                "metadata.deletionTimestamp",
                "spec.hostNetwork",
                "spec.containers",
                "spec.initContainers",
                "status.phase");
        pods.addIndexers(Map.of(BY_WORKLOAD, pod -> InjectedPod.workloadOf(pod).map(InjectedPods::key).stream()
                .toList()));
        services = informers.addFields(
                scope.all(client.services()),
                Service.class,
                client,
                this::serviceChanged,
                "spec.selector",
                "spec.ports");
    }

    /** The pods of a workload that ask for the sidecar. */
    public List<InjectedPod> of(Workload workload) {
        return pods.byIndex(BY_WORKLOAD, key(workload))
                .flatMap(pod -> InjectedPod.of(pod).stream())
                .toList();
    }

    /** The ways past the sidecar of a workload. */
    public List<SidecarBypassCheck> bypasses(Workload workload) {
        List<InjectedPod> injected = of(workload);
        return injected.isEmpty()
                ? List.of()
                : SidecarBypassCheck.of(
                        workload,
                        injected,
                        Placeholder.resolveAll(
                                services.storedByIndex(Cache.NAMESPACE_INDEX, workload.namespace())
                                        .toList(),
                                client));
    }

    /**
     * The workloads with pods that may be evicted since they lack their sidecar.
     *
     * @param byDefault whether that holds for pods that say nothing
     */
    public Set<Workload> toEvict(boolean byDefault) {
        // The pods of a workload with policies are resolved in each reconciliation.
        return pods.all()
                .filter(pod -> !Placeholder.is(pod))
                .filter(pod -> SidecarEviction.isWanted(pod, byDefault))
                .flatMap(pod -> InjectedPod.of(pod).stream())
                .map(InjectedPod::workload)
                .collect(Collectors.toSet());
    }

    private void podChanged(Pod before, Pod after) {
        if (Placeholder.is(before) || Placeholder.is(after)) {
            Stream.of(before, after)
                    .filter(Objects::nonNull)
                    .flatMap(pod -> InjectedPod.workloadOf(pod).stream())
                    .distinct()
                    .forEach(concerned);
            return;
        }
        Optional<InjectedPod> was = read(before);
        Optional<InjectedPod> is = read(after);
        // Of all that a pod tells, only what matters here.
        if (!was.equals(is)) {
            Stream.of(was, is)
                    .flatMap(Optional::stream)
                    .map(InjectedPod::workload)
                    .distinct()
                    .forEach(concerned);
        }
    }

    private static Optional<InjectedPod> read(Pod pod) {
        return pod == null ? Optional.empty() : InjectedPod.of(pod);
    }

    private void serviceChanged(Service before, Service after) {
        if (before != null && after != null && leads(before).equals(leads(after))) {
            return;
        }
        Service any = before == null ? after : before;
        pods.storedByIndex(Cache.NAMESPACE_INDEX, any.getMetadata().getNamespace())
                .filter(pod -> Stream.of(before, after)
                        .filter(Objects::nonNull)
                        .anyMatch(service -> Placeholder.is(service)
                                || SidecarBypassCheck.selects(
                                        service, pod.getMetadata().getLabels())))
                .flatMap(pod -> InjectedPod.workloadOf(pod).stream())
                .distinct()
                .forEach(concerned);
    }

    /** What of a Service matters here. */
    private static List<Object> leads(Service service) {
        Optional<ServiceSpec> spec = Optional.ofNullable(service.getSpec());
        return List.of(spec.map(ServiceSpec::getSelector), spec.map(ServiceSpec::getPorts));
    }

    private static String key(Workload workload) {
        return workload.namespace() + "/" + workload.kind() + "/" + workload.name();
    }
}
