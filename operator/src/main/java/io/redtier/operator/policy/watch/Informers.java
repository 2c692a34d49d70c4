package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.fabric8.kubernetes.client.informers.cache.Indexer;
import io.fabric8.kubernetes.client.informers.cache.ReducedStateItemStore;
import io.redtier.operator.apiclient.BoundedStore;
import io.redtier.operator.apiclient.Placeholder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** Informers that are started and stopped together. Not thread-safe. */
final class Informers {

    private static final Logger LOG = Logger.getLogger(Informers.class);

    private final KubernetesClient client;
    private final Duration startTimeout;
    private final List<SharedIndexInformer<?>> all = new ArrayList<>();

    Informers(KubernetesClient client, Duration startTimeout) {
        this.client = client;
        this.startTimeout = startTimeout;
    }

    /**
     * Adds an informer, whose objects come without {@code managedFields}.
     *
     * @param changed told of each change with the object before (null: it is new) and after (null: it is gone). Either
     *     may be a {@link Placeholder}, except for the result of an update.
     */
    <T extends HasMetadata> SharedIndexInformer<T> add(Informable<T> objects, BiConsumer<T, T> changed) {
        return register(
                BoundedStore.informer(objects, client.getKubernetesSerialization(), Informers::withoutManagedFields),
                changed);
    }

    /** As {@link #add(Informable, BiConsumer)}, one informer for each of {@code places}. */
    <T extends HasMetadata> WatchedObjects<T> add(List<? extends Informable<T>> places, BiConsumer<T, T> changed) {
        return new WatchedObjects<>(
                client, places.stream().map(objects -> add(objects, changed)).toList());
    }

    /** As {@link #add}, but keeps nothing of the objects besides their names; for kinds with many large objects. */
    <T extends HasMetadata> SharedIndexInformer<T> addKeys(
            Informable<T> objects, Class<T> type, KubernetesClient client, BiConsumer<? super T, ? super T> changed) {
        SharedIndexInformer<T> informer = reduced(objects, type, client);
        informer.removeNamespaceIndex();
        return register(informer, changed::accept);
    }

    /**
     * As {@link #add}, but keeps only some fields of the objects besides their names, such as {@code spec.selector}.
     */
    <T extends HasMetadata> WatchedObjects<T> addFields(
            List<? extends Informable<T>> places,
            Class<T> type,
            KubernetesClient client,
            BiConsumer<T, T> changed,
            String... fields) {
        return new WatchedObjects<>(
                client,
                places.stream()
                        .map(objects -> register(reduced(objects, type, client, fields), changed))
                        .toList());
    }

    private static <T extends HasMetadata> SharedIndexInformer<T> reduced(
            Informable<T> objects, Class<T> type, KubernetesClient client, String... fields) {
        return BoundedStore.informer(objects, client.getKubernetesSerialization(), object -> {
            var reduction = new ReducedStateItemStore<>(
                    ReducedStateItemStore.NAME_KEY_STATE, type, client.getKubernetesSerialization(), fields);
            reduction.put(reduction.getKey(object), object);
            T reduced = reduction.get(reduction.getKey(object));
            reduced.getMetadata().setUid(object.getMetadata().getUid());
            return reduced;
        });
    }

    /**
     * Starts them and returns when every one knows all its objects.
     *
     * @throws IllegalStateException if that fails or takes too long
     */
    void start() {
        try {
            begin().get(startTimeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("cannot watch the objects that policies depend on", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while starting to watch", e);
        }
    }

    /** Starts them without waiting; what it returns completes when every one knows all its objects. */
    CompletableFuture<Void> begin() {
        return CompletableFuture.allOf(all.stream()
                .map(informer -> informer.start().toCompletableFuture())
                .toArray(CompletableFuture[]::new));
    }

    /** Stops them. */
    void stop() {
        all.forEach(SharedIndexInformer::stop);
    }

    /**
     * Returns the objects under a key of an index. An update removes an object from the index and adds it again under the
     * indexer's monitor, which fabric8 does not take for reads.
     */
    static <T> List<T> indexed(SharedIndexInformer<T> informer, String index, String key) {
        Indexer<T> indexer = informer.getIndexer();
        synchronized (indexer) {
            return indexer.byIndex(index, key);
        }
    }

    private <T extends HasMetadata> SharedIndexInformer<T> register(
            SharedIndexInformer<T> informer, BiConsumer<T, T> changed) {
        informer.exceptionHandler((started, error) -> {
            LOG.warnf(error, "Watching %s failed", informer.getApiTypeClass().getSimpleName());
            return started;
        });
        informer.addEventHandler(new ResourceEventHandler<T>() {
            @Override
            public void onAdd(T object) {
                changed.accept(null, object);
            }

            @Override
            public void onUpdate(T before, T after) {
                changed.accept(before, after);
            }

            @Override
            public void onDelete(T object, boolean stateUnknown) {
                changed.accept(object, null);
            }
        });
        all.add(informer);
        return informer;
    }

    /** They can be larger than all the rest of a policy, and nothing reads them here. */
    private static <T extends HasMetadata> T withoutManagedFields(T object) {
        object.getMetadata().setManagedFields(List.of());
        return object;
    }

    /**
     * The objects of one kind wherever the operator looks, as its informers know them. Thread-safe.
     *
     * @param informers one for all namespaces, or one for each
     * @param <T> the kind
     */
    record WatchedObjects<T extends HasMetadata>(KubernetesClient client, List<SharedIndexInformer<T>> informers) {

        /** The object; null if there is none. */
        T get(String namespace, String name) {
            return resolve(stored(namespace, name));
        }

        /** See {@link Placeholder#resolve}. */
        T resolve(T stored) {
            return Placeholder.resolve(stored, client);
        }

        /** Returns the object or its {@link Placeholder}; null if there is none. */
        T stored(String namespace, String name) {
            String key = Cache.namespaceKeyFunc(namespace, name);
            return informers.stream()
                    .map(informer -> informer.getStore().getByKey(key))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(null);
        }

        /** Returns all objects, or their {@link Placeholder}s. */
        Stream<T> all() {
            return informers.stream().flatMap(informer -> informer.getStore().list().stream());
        }

        /** Those that an indexer finds under a key. */
        Stream<T> byIndex(String index, String key) {
            return storedByIndex(index, key).map(this::resolve).filter(Objects::nonNull);
        }

        /** As {@link #byIndex}, but may return {@link Placeholder}s. */
        Stream<T> storedByIndex(String index, String key) {
            return informers.stream().flatMap(informer -> indexed(informer, index, key).stream());
        }

        /** To be called before they are started. An indexer may read only metadata. */
        void addIndexers(Map<String, Function<T, List<String>>> indexers) {
            indexers.forEach((name, indexer) ->
                    informers.forEach(informer -> informer.addIndexers(Map.of(name, object -> keys(indexer, object)))));
        }

        /** An exception would stop the informer for all namespaces. */
        private List<String> keys(Function<T, List<String>> indexer, T object) {
            try {
                return indexer.apply(object);
            } catch (RuntimeException e) {
                LOG.warnf(
                        "Ignoring %s %s, whose metadata is invalid: %s",
                        object.getKind(), Cache.metaNamespaceKeyFunc(object), e);
                return List.of();
            }
        }
    }
}
