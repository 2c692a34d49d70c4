package io.redtier.devcluster.kubelet;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the changes to ConfigMaps and Secrets by namespace, so that a pod whose volumes are refreshed often reads them only after a
 * change. Thread-safe.
 */
final class ConfigChanges implements AutoCloseable {
    /** After this time a pod refreshes its volumes even without a change, which renews its tokens. */
    static final Duration MAX_AGE = Duration.ofSeconds(30);

    private final Map<String, Long> counts = new ConcurrentHashMap<>();
    private volatile List<SharedIndexInformer<?>> informers = List.of();

    /** Starts to watch, unless every refresh reads the objects anyway. */
    void start(KubernetesClient client, Duration volumeRefresh) {
        if (volumeRefresh.compareTo(MAX_AGE) < 0) {
            informers = List.of(
                    client.configMaps().inAnyNamespace().inform(new Counter()),
                    client.secrets().inAnyNamespace().inform(new Counter()));
        }
    }

    long count(String namespace) {
        return counts.getOrDefault(namespace, 0L);
    }

    @Override
    public void close() {
        informers.forEach(SharedIndexInformer::close);
    }

    private final class Counter implements ResourceEventHandler<HasMetadata> {
        @Override
        public void onAdd(HasMetadata object) {
            counts.merge(object.getMetadata().getNamespace(), 1L, Long::sum);
        }

        @Override
        public void onUpdate(HasMetadata old, HasMetadata object) {
            onAdd(object);
        }

        @Override
        public void onDelete(HasMetadata object, boolean unknown) {
            onAdd(object);
        }
    }
}
