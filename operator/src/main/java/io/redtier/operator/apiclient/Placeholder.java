package io.redtier.operator.apiclient;

import com.fasterxml.jackson.annotation.JsonValue;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Stands in for an object beyond the budget of a {@link BoundedStore}. The stand-in has the object's identity, its shorter
 * labels and annotations, and the status of a custom resource. The garbage collector may drop the whole object, and a large
 * one is kept only once a reader has needed it. Thread-safe.
 */
public final class Placeholder<T extends HasMetadata> implements Supplier<T> {

    /** Of a larger object that nothing refers to, only the stand-in is kept, to spare the heap. */
    static final long LARGE_BYTES = 512 << 10;

    /** Users cannot set this field, because the API server stores no unknown fields in metadata. */
    private static final String FIELD = "placeholder";

    private static final int TEXT_CHARACTERS = 2048;
    private static final int MAX_ENTRIES = 32;
    private static final int MAX_OWNERS = 64;
    private static final int OWNER_CHARACTERS = 600;
    private static final long ORDINARY_BYTES = 128 << 10;
    private static final long BYTES_PER_LOOKUP = Runtime.getRuntime().maxMemory() / 32;

    /** The weights of the whole objects above the ordinary size, by identity. */
    private static final Cache<HasMetadata, Long> WEIGHTS =
            Caffeine.newBuilder().weakKeys().build();

    private final T standIn;
    private final UnaryOperator<T> reduce;
    private volatile SoftReference<T> whole;
    private volatile boolean inUse;

    Placeholder(T object, long bytes, boolean inUse, UnaryOperator<T> reduce) {
        weigh(object, bytes);
        this.inUse = inUse;
        this.reduce = reduce;
        this.whole = new SoftReference<>(inUse || bytes <= LARGE_BYTES ? object : null);
        this.standIn = standIn(object);
        standIn.getMetadata().setAdditionalProperty(FIELD, this);
    }

    /** Returns whether the object is only a stand-in; false for null. */
    public static boolean is(HasMetadata object) {
        return object != null && object.getMetadata().getAdditionalProperties().containsKey(FIELD);
    }

    /**
     * Returns the whole object, or null if it is null or has been deleted.
     *
     * @throws KubernetesClientException if the API server must be asked and does not answer
     */
    @SuppressWarnings("unchecked")
    public static <T extends HasMetadata> T resolve(T object, KubernetesClient client) {
        if (!is(object)) {
            return object;
        }
        T current = client.resource(object).get();
        if (current == null
                || !Objects.equals(
                        current.getMetadata().getUid(), object.getMetadata().getUid())) {
            return null;
        }
        return object.getMetadata().getAdditionalProperties().get(FIELD) instanceof Placeholder<?> placeholder
                ? ((Placeholder<T>) placeholder).keep(current, client)
                : current;
    }

    /**
     * Resolves objects that are needed simultaneously, and omits the deleted ones.
     *
     * @throws KubernetesClientException also if they are too large together
     */
    public static <T extends HasMetadata> List<T> resolveAll(List<T> objects, KubernetesClient client) {
        List<T> resolved = new ArrayList<>(objects.size());
        long total = 0;
        for (T stored : objects) {
            T object = resolve(stored, client);
            if (object != null) {
                resolved.add(object);
                total += Objects.requireNonNullElse(WEIGHTS.getIfPresent(object), 0L);
            }
            if (total > BYTES_PER_LOOKUP) {
                throw new KubernetesClientException(
                        stored.getKind() + " " + stored.getMetadata().getName()
                                + " and other objects of its kind in namespace "
                                + stored.getMetadata().getNamespace()
                                + " are too large for the operator to read together; delete some, or make them smaller");
            }
        }
        return resolved;
    }

    private static void weigh(HasMetadata object, long bytes) {
        if (bytes > ORDINARY_BYTES) {
            WEIGHTS.put(object, bytes);
        }
    }

    /** Fills in the copy of a custom resource that the SDK passes to a reconciler. Returns false if it has been deleted. */
    public static <S, U, P extends CustomResource<S, U>> boolean complete(P copy, Context<P> context) {
        if (!is(copy)) {
            return true;
        }
        KubernetesClient client = context.getClient();
        Optional<P> whole = context.getPrimaryCache()
                .get(ResourceID.fromResource(copy))
                .map(stored -> resolve(stored, client))
                .map(client.getKubernetesSerialization()::clone);
        whole.ifPresent(object -> {
            copy.setMetadata(object.getMetadata());
            copy.setSpec(object.getSpec());
            copy.setStatus(object.getStatus());
        });
        return whole.isPresent();
    }

    private T keep(T current, KubernetesClient client) {
        T reduced = reduce.apply(current);
        weigh(reduced, BoundedStore.weight(reduced, client.getKubernetesSerialization()));
        inUse = true;
        // The informer compares versions, and would skip the event for a newer one.
        if (Objects.equals(
                current.getMetadata().getResourceVersion(),
                standIn.getMetadata().getResourceVersion())) {
            whole = new SoftReference<>(reduced);
        }
        return reduced;
    }

    @Override
    public T get() {
        return Objects.requireNonNullElse(whole.get(), standIn);
    }

    boolean isInUse() {
        return inUse;
    }

    /** Keeps the mark in the copies that the SDK makes through JSON. */
    @JsonValue
    boolean asJson() {
        return true;
    }

    /** Returns a small copy of an object, which suffices for an Event about it. */
    @SuppressWarnings("unchecked")
    public static <T extends HasMetadata> T standIn(T object) {
        T standIn;
        try {
            standIn = (T) object.getClass().getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
        standIn.setMetadata(shortened(object.getMetadata()));
        if (standIn instanceof GenericKubernetesResource generic) {
            generic.setApiVersion(object.getApiVersion());
            generic.setKind(object.getKind());
        }
        if (object instanceof CustomResource<?, ?> custom) {
            ((CustomResource<?, Object>) standIn).setStatus(custom.getStatus());
        }
        return standIn;
    }

    private static ObjectMeta shortened(ObjectMeta whole) {
        ObjectMeta metadata = new ObjectMeta();
        metadata.setNamespace(whole.getNamespace());
        metadata.setName(whole.getName());
        metadata.setUid(whole.getUid());
        metadata.setResourceVersion(whole.getResourceVersion());
        metadata.setGeneration(whole.getGeneration());
        metadata.setCreationTimestamp(whole.getCreationTimestamp());
        metadata.setDeletionTimestamp(whole.getDeletionTimestamp());
        metadata.setFinalizers(whole.getFinalizers().stream()
                .filter(name -> name.contains("redtier.io/"))
                .limit(MAX_ENTRIES)
                .toList());
        metadata.setLabels(shortened(whole.getLabels()));
        metadata.setAnnotations(shortened(whole.getAnnotations()));
        metadata.setOwnerReferences(whole.getOwnerReferences().stream()
                .filter(owner -> owner.toString().length() <= OWNER_CHARACTERS)
                .limit(MAX_OWNERS)
                .toList());
        return metadata;
    }

    /** Keeps Redtier's entries first, and the shortest first. */
    private static Map<String, String> shortened(Map<String, String> entries) {
        List<Map.Entry<String, String>> preferred = entries.entrySet().stream()
                .sorted(Comparator.comparing((Map.Entry<String, String> entry) ->
                                !entry.getKey().startsWith("redtier.io/"))
                        .thenComparingInt(Placeholder::length))
                .toList();
        Map<String, String> kept = new HashMap<>();
        int room = TEXT_CHARACTERS;
        for (Map.Entry<String, String> entry : preferred) {
            if (length(entry) <= room && kept.size() < MAX_ENTRIES) {
                room -= length(entry);
                kept.put(entry.getKey(), entry.getValue());
            }
        }
        return kept;
    }

    private static int length(Map.Entry<String, String> entry) {
        return entry.getKey().length() + String.valueOf(entry.getValue()).length();
    }
}
