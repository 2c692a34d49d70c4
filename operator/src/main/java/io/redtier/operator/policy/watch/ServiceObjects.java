package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.operator.Labels;
import io.redtier.operator.policy.watch.Informers.WatchedObjects;
import io.redtier.runtime.document.Workload;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** The Kubernetes objects of all rate limit services. Thread-safe once its informers are added. */
public final class ServiceObjects {

    /** The kinds, in the order of their creation: no pod may run before its NetworkPolicy exists. */
    public static final List<Class<? extends HasMetadata>> KINDS =
            List.of(NetworkPolicy.class, Service.class, Deployment.class, PodDisruptionBudget.class);

    private final KubernetesClient client;
    private final WatchScope scope;
    private final Consumer<HasMetadata> changed;
    private final Map<Class<?>, ReadAfterWriteCache<?>> caches = new ConcurrentHashMap<>();

    ServiceObjects(KubernetesClient client, WatchScope scope, Consumer<HasMetadata> changed) {
        this.client = client;
        this.scope = scope;
        this.changed = changed;
    }

    void addTo(Informers informers) {
        KINDS.forEach(kind -> add(informers, kind));
    }

    private <T extends HasMetadata> void add(Informers informers, Class<T> kind) {
        AtomicReference<WatchedObjects<T>> watched = new AtomicReference<>();
        ReadAfterWriteCache<T> cache = new ReadAfterWriteCache<>(
                client, (namespace, name) -> watched.get().get(namespace, name));
        MixedOperation<T, KubernetesResourceList<T>, Resource<T>> objects = client.resources(kind);
        watched.set(informers.add(
                scope.all(objects, all -> all.withLabel(Labels.COMPONENT, RateLimitService.COMPONENT)),
                (before, after) -> {
                    if (after == null) {
                        cache.gone(before);
                    }
                    changed.accept(after == null ? before : after);
                }));
        caches.put(kind, cache);
    }

    /**
     * Returns whether the workload is a rate limit service that gateways may still call. Such a service outlives its policies,
     * until an administrator deletes its Service or its Deployment.
     */
    public boolean isServing(Workload workload) {
        return RateLimitService.is(workload)
                && of(Service.class).get(workload.namespace(), RateLimitService.NAME) != null
                && of(Deployment.class).get(workload.namespace(), RateLimitService.NAME) != null;
    }

    /** Returns the objects of one of the {@link #KINDS}. */
    @SuppressWarnings("unchecked")
    public <T extends HasMetadata> ReadAfterWriteCache<T> of(Class<? extends T> kind) {
        return (ReadAfterWriteCache<T>) caches.get(kind);
    }
}
