package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.apiclient.Placeholder;
import io.redtier.operator.apiclient.ResolvingEventSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Watches the objects of one kind that belong to RedisClusters. The SDK's informer returns them in a hash set, and
 * therefore hashes every field of every object on each lookup. This class avoids that, and needs a copy of the SDK's
 * private index to do so. Thread-safe.
 */
final class OwnedObjects<T extends HasMetadata> extends ResolvingEventSource<T, RedisCluster> {

    private final Map<ResourceID, Set<ResourceID>> byCluster = new ConcurrentHashMap<>();
    private final Map<ResourceID, Set<ResourceID>> ownerlessByLabel = new ConcurrentHashMap<>();
    private final AtomicLong creations = new AtomicLong();

    OwnedObjects(InformerEventSourceConfiguration<T> configuration, EventSourceContext<RedisCluster> context) {
        super(configuration, context);
    }

    @Override
    public Set<T> getSecondaryResources(RedisCluster cluster) {
        List<T> objects = new ArrayList<>();
        for (ResourceID id : byCluster.getOrDefault(ResourceID.fromResource(cluster), Set.of())) {
            get(id).ifPresent(objects::add);
        }
        List<T> whole = resolve(objects);
        if (objects.stream().anyMatch(Placeholder::is)) {
            whole.forEach(OwnedObjects::shareScripts);
        }
        return new DistinctObjects<>(whole);
    }

    /** Returns the objects that have the label of {@code cluster}, and belong to nobody. */
    List<T> ownerless(RedisCluster cluster) {
        List<T> objects = new ArrayList<>();
        for (ResourceID id : ownerlessByLabel.getOrDefault(ResourceID.fromResource(cluster), Set.of())) {
            get(id).ifPresent(object -> {
                if (isOwnerless(object)) {
                    objects.add(object);
                } else {
                    // The cache is ahead of its events, and the object must not be missing from both indexes.
                    index(object);
                }
            });
        }
        return resolve(objects);
    }

    /** Returns how many objects of this kind the workflow has created, for all RedisClusters. */
    long creations() {
        return creations.get();
    }

    @Override
    public synchronized void start() {
        if (!isRunning()) {
            byCluster.clear();
            ownerlessByLabel.clear();
        }
        super.start();
        // The first reconciliation may start before the events of the initial list are delivered.
        list(object -> true).forEach(this::index);
    }

    @Override
    public void onAdd(T object) {
        index(object);
        super.onAdd(object);
    }

    @Override
    public void onUpdate(T before, T object) {
        index(object);
        // Otherwise the workflow would restore the owner reference that a deletion with --cascade=orphan has removed.
        Set<ResourceID> former = new HashSet<>(clusters(before));
        former.removeAll(clusters(object));
        remove(byCluster, former, object);
        super.onUpdate(before, object);
    }

    @Override
    public synchronized void onDelete(T object, boolean finalStateUnknown) {
        remove(byCluster, clusters(object), object);
        remove(ownerlessByLabel, Informers.byLabel(object), object);
        super.onDelete(object, finalStateUnknown);
    }

    @Override
    public void handleRecentResourceCreate(ResourceID id, T object) {
        creations.incrementAndGet();
        index(object);
        super.handleRecentResourceCreate(id, object);
    }

    @Override
    public void handleRecentResourceUpdate(ResourceID id, T object, T before) {
        index(object);
        super.handleRecentResourceUpdate(id, object, before);
    }

    /** Each RedisCluster's ConfigMap has the same scripts. Their copies would take a tenth of the heap. */
    private static void shareScripts(HasMetadata object) {
        if (object instanceof ConfigMap map && map.getData() != null) {
            map.getData().replaceAll((file, text) -> file.endsWith(".conf") ? text : text.intern());
        }
    }

    private void index(T object) {
        shareScripts(object);
        if (isOwnerless(object)) {
            add(ownerlessByLabel, Informers.byLabel(object), object);
        } else {
            add(byCluster, clusters(object), object);
            remove(ownerlessByLabel, Informers.byLabel(object), object);
        }
    }

    private boolean isOwnerless(T object) {
        return object.getMetadata().getOwnerReferences().isEmpty()
                && clusters(object).isEmpty();
    }

    /** Replaces a set instead of changing it, so that lookups need no lock. */
    private static void add(Map<ResourceID, Set<ResourceID>> index, Set<ResourceID> clusters, HasMetadata object) {
        ResourceID id = ResourceID.fromResource(object);
        for (ResourceID cluster : clusters) {
            index.compute(cluster, (key, ids) -> {
                if (ids != null && ids.contains(id)) {
                    return ids;
                }
                Set<ResourceID> more = ids == null ? new HashSet<>() : new HashSet<>(ids);
                more.add(id);
                return more;
            });
        }
    }

    private static void remove(Map<ResourceID, Set<ResourceID>> index, Set<ResourceID> clusters, HasMetadata object) {
        ResourceID id = ResourceID.fromResource(object);
        for (ResourceID cluster : clusters) {
            index.computeIfPresent(cluster, (key, ids) -> {
                Set<ResourceID> rest = new HashSet<>(ids);
                rest.remove(id);
                return rest.isEmpty() ? null : rest;
            });
        }
    }

    private Set<ResourceID> clusters(T object) {
        return configuration().getSecondaryToPrimaryMapper().toPrimaryResourceIDs(object);
    }
}
