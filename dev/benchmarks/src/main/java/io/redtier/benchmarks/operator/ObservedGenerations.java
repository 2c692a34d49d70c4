package io.redtier.benchmarks.operator;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Which custom resources have a status of their present generation, as a watching client sees it. Thread-safe. */
public final class ObservedGenerations implements AutoCloseable {
    private final Set<String> behind = ConcurrentHashMap.newKeySet();
    private final List<SharedIndexInformer<GenericKubernetesResource>> informers = new ArrayList<>();
    private volatile long firstNanos;
    private volatile long lastNanos;

    public ObservedGenerations(KubernetesClient client, List<String> kinds) {
        for (String kind : kinds) {
            informers.add(client.genericKubernetesResources("redtier.io/v1alpha1", kind)
                    .inAnyNamespace()
                    .inform(new ResourceEventHandler<>() {
                        @Override
                        public void onAdd(GenericKubernetesResource resource) {
                            look(resource);
                        }

                        @Override
                        public void onUpdate(GenericKubernetesResource before, GenericKubernetesResource resource) {
                            look(resource);
                        }

                        @Override
                        public void onDelete(GenericKubernetesResource resource, boolean unknown) {
                            behind.remove(key(resource));
                        }
                    }));
        }
    }

    /** How many are not current. */
    public int behind() {
        return behind.size();
    }

    /** Begins to note when the first and the last one becomes current. */
    public void reset() {
        firstNanos = 0;
    }

    /** From the first to the last that has become current, seconds. */
    public double spreadSeconds() {
        return (lastNanos - firstNanos) / 1e9;
    }

    /** When the last one became current, by {@link System#nanoTime()}. */
    public long lastNanos() {
        return lastNanos;
    }

    private void look(GenericKubernetesResource resource) {
        Object observed = resource.get("status", "observedGeneration");
        boolean current = observed != null
                && ((Number) observed).longValue() == resource.getMetadata().getGeneration();
        if (!current) {
            behind.add(key(resource));
        } else if (behind.remove(key(resource))) {
            lastNanos = System.nanoTime();
            if (firstNanos == 0) {
                firstNanos = lastNanos;
            }
        }
    }

    private static String key(GenericKubernetesResource resource) {
        return resource.getKind() + "/" + resource.getMetadata().getNamespace() + "/"
                + resource.getMetadata().getName();
    }

    @Override
    public void close() {
        informers.forEach(SharedIndexInformer::close);
    }
}
