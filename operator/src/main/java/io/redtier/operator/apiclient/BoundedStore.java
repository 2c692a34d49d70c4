package io.redtier.operator.apiclient;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An informer's store with a budget per namespace. Beyond the budget, it may return a {@link Placeholder}, which a reader
 * must resolve before it uses more than the object's identity. Thread-safe.
 */
public final class BoundedStore<T extends HasMetadata> implements ItemStore<T> {

    /**
     * What each store reserves for the objects of a namespace, so that one namespace cannot exhaust the heap. Further
     * objects are kept only while memory is free, and are otherwise read on demand.
     */
    static final long NAMESPACE_BYTES = 1 << 20;

    static final long PAGE_OBJECTS = 100;
    private static final int BYTES_PER_VALUE = 50;

    private final KubernetesSerialization json;
    private final UnaryOperator<T> reduce;
    private final Map<String, Stored<T>> objects = new ConcurrentHashMap<>();
    private final Map<String, Long> usedBytes = new HashMap<>();

    private record Stored<T>(Supplier<T> object, String namespace, long chargedBytes) {}

    BoundedStore(KubernetesSerialization json, UnaryOperator<T> reduce) {
        this.json = json;
        this.reduce = reduce;
    }

    /**
     * Returns an informer that lists in pages, and has such a store.
     *
     * @param reduce returns the part of an object that its readers need
     */
    public static <T extends HasMetadata> SharedIndexInformer<T> informer(
            Informable<T> objects, KubernetesSerialization json, UnaryOperator<T> reduce) {
        return objects.withLimit(PAGE_OBJECTS).runnableInformer(0).itemStore(new BoundedStore<>(json, reduce));
    }

    /** Estimates the heap that an object takes. */
    static long weight(Object object, KubernetesSerialization json) {
        String text = json.asJson(object);
        long bytes = text.length();
        boolean inString = false;
        for (int i = 0; i < text.length(); i++) {
            switch (text.charAt(i)) {
                case '\\' -> i++;
                case '"' -> inString = !inString;
                case ',', '{', '[' -> bytes += inString ? 0 : BYTES_PER_VALUE;
                default -> {}
            }
        }
        return bytes;
    }

    @Override
    public synchronized T put(String key, T received) {
        if ("PartialObjectMetadata".equals(received.getKind())) {
            return putMetadata(key, received);
        }
        T object = reduce.apply(received);
        String namespace = Objects.requireNonNullElse(object.getMetadata().getNamespace(), "");
        long bytes = namespace.isEmpty() ? 0 : weight(object, json);
        Stored<T> before = objects.get(key);
        T previous = release(before);
        boolean fits =
                usedBytes.getOrDefault(namespace, 0L) + bytes <= NAMESPACE_BYTES && bytes <= Placeholder.LARGE_BYTES;
        if (fits) {
            usedBytes.merge(namespace, bytes, Long::sum);
            objects.put(key, new Stored<>(() -> object, namespace, bytes));
        } else {
            boolean inUse = before != null && before.object() instanceof Placeholder<T> last && last.isInUse();
            objects.put(key, new Stored<>(new Placeholder<>(object, bytes, inUse, reduce), namespace, 0));
        }
        return previous;
    }

    /** Stores an object of which {@link AdaptivePages} has listed only the metadata. */
    private T putMetadata(String key, T received) {
        T known = get(key);
        if (known != null
                && known.getMetadata()
                        .getResourceVersion()
                        .equals(received.getMetadata().getResourceVersion())) {
            return known;
        }
        Placeholder<T> placeholder = new Placeholder<>(received, Long.MAX_VALUE, false, reduce);
        // The event handlers get the received object.
        received.setMetadata(placeholder.get().getMetadata());
        return release(objects.put(
                key, new Stored<>(placeholder, received.getMetadata().getNamespace(), 0)));
    }

    @Override
    public synchronized T remove(String key) {
        return release(objects.remove(key));
    }

    private T release(Stored<T> stored) {
        if (stored == null) {
            return null;
        }
        usedBytes.computeIfPresent(
                stored.namespace(),
                (namespace, used) -> used == stored.chargedBytes() ? null : used - stored.chargedBytes());
        return stored.object().get();
    }

    @Override
    public T get(String key) {
        Stored<T> stored = objects.get(key);
        return stored == null ? null : stored.object().get();
    }

    @Override
    public Stream<T> values() {
        return objects.values().stream().map(stored -> stored.object().get());
    }

    @Override
    public Stream<String> keySet() {
        return objects.keySet().stream();
    }

    @Override
    public String getKey(T object) {
        return Cache.metaNamespaceKeyFunc(object);
    }

    @Override
    public int size() {
        return objects.size();
    }
}
