package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.operator.FieldOwnership;
import io.redtier.operator.Labels;
import io.redtier.operator.policy.model.PublishedObjects;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Read-after-write cache of objects that the operator writes: what was just written counts at once, although the
 * informer gets it later. Thread-safe.
 *
 * @param <T> their type
 */
public final class ReadAfterWriteCache<T extends HasMetadata> {

    private static final int HTTP_UNPROCESSABLE = 422;

    private final KubernetesClient client;
    private final Lookup<T> seen;
    private final Map<String, T> written = new ConcurrentHashMap<>();

    /** Finds an object that an informer has seen; null if there is none. */
    interface Lookup<T> {
        T find(String namespace, String name);
    }

    ReadAfterWriteCache(KubernetesClient client, Lookup<T> seen) {
        this.client = client;
        this.seen = seen;
    }

    /** The object; null if there is none. */
    public T get(String namespace, String name) {
        // In this order, because another reader removes the written object once the informer has it.
        T own = written.get(key(namespace, name));
        T informed = seen.find(namespace, name);
        if (own == null) {
            return informed;
        }
        if (informed != null && version(informed) >= version(own)) {
            written.remove(key(namespace, name), own);
            return informed;
        }
        return own;
    }

    /**
     * Applies the object server-side: sets what it says, takes away what an earlier one said and it does not.
     *
     * @return the object as the API server has stored it
     * @throws KubernetesClientException as if the API server had refused it, if somebody else has an object of that name
     */
    public T apply(T object) {
        T before = get(object.getMetadata().getNamespace(), object.getMetadata().getName());
        if (before == null) {
            requireFree(object);
        } else if (before.getMetadata().getOwnerReferences().isEmpty()) {
            // The informer drops managedFields.
            Optional.ofNullable(client.resource(before).get()).ifPresent(this::takeOverRestoredFields);
        }
        T applied = client.resource(object)
                .fieldManager(Labels.MANAGER)
                .forceConflicts()
                .serverSideApply();
        written.put(key(object), applied);
        return applied;
    }

    private void takeOverRestoredFields(T object) {
        FieldOwnership.transfer(object, Labels.MANAGER).ifPresent(fields -> client.resource(object)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        Serialization.asJson(Map.of(
                                "metadata",
                                Map.of(
                                        "resourceVersion",
                                        object.getMetadata().getResourceVersion(),
                                        "managedFields",
                                        fields)))));
    }

    /** What people or a RedisCluster named like that have there must not be lost. */
    private void requireFree(T object) {
        T other = client.resource(object).get();
        if (other != null && !PublishedObjects.workloadOf(other).equals(PublishedObjects.workloadOf(object))) {
            throw new KubernetesClientException(new StatusBuilder()
                    .withCode(HTTP_UNPROCESSABLE)
                    .withMessage(other.getKind() + " " + other.getMetadata().getName()
                            + " is not managed by Redtier, and policies need that name; delete or rename it")
                    .build());
        }
    }

    /** Deletes the object if it exists. */
    public void delete(T object) {
        client.resource(object).delete();
        written.remove(key(object));
    }

    /** To be called when the informer reports that the object was deleted. */
    void gone(T object) {
        written.remove(key(object));
    }

    private static long version(HasMetadata object) {
        return Long.parseLong(object.getMetadata().getResourceVersion());
    }

    private static String key(HasMetadata object) {
        return key(object.getMetadata().getNamespace(), object.getMetadata().getName());
    }

    private static String key(String namespace, String name) {
        return namespace + "/" + name;
    }
}
