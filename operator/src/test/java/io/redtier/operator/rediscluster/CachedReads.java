package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redtier.devcluster.EmbeddedCluster;
import java.util.List;

/**
 * The objects of one kind in one namespace, listed again only after one of them has changed. The result is never stale. Tests poll ten
 * times a second, and a request each time would take more CPU than the operator does. Callers must not modify the objects.
 */
final class CachedReads<T extends HasMetadata> {

    private final EmbeddedCluster kubernetes;
    private final Class<T> type;
    private final String collection;
    private final String namespace;
    private long revision;
    private List<T> objects = List.of();

    CachedReads(EmbeddedCluster kubernetes, Class<T> type, String namespace) {
        this.kubernetes = kubernetes;
        this.type = type;
        this.collection = HasMetadata.getGroup(type) + "/" + HasMetadata.getPlural(type);
        this.namespace = namespace;
    }

    synchronized List<T> list() {
        // Taken before the request, so that a change during the request causes another one.
        long latest = kubernetes.apiServer().revision(collection, namespace);
        if (latest != revision) {
            objects = List.copyOf(kubernetes
                    .client()
                    .resources(type)
                    .inNamespace(namespace)
                    .list()
                    .getItems());
            revision = latest;
        }
        return objects;
    }

    /** {@return the object of this name; null if there is none} */
    T get(String name) {
        return list().stream()
                .filter(object -> object.getMetadata().getName().equals(name))
                .findFirst()
                .orElse(null);
    }
}
