package io.redtier.operator.rediscluster.execution;

import io.javaoperatorsdk.operator.processing.event.Event;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.Connections;
import io.redtier.operator.rediscluster.redis.SentinelListener;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Event source that has a RedisCluster reconciled as soon as its sentinels publish a change, and its Service follow a new primary
 * before that. Thread-safe.
 */
public class SentinelEventSource extends AbstractEventSource<Void, RedisCluster>
        implements ResourceEventAware<RedisCluster> {

    private final Connections connections;
    private final PromotionLabels promotions;
    private final Consumer<RedisCluster> onDeleted;
    private final Map<ResourceID, SentinelListener> listeners = new ConcurrentHashMap<>();
    private final Map<ResourceID, List<NodeView>> followed = new ConcurrentHashMap<>();

    /** @param onDeleted called for every deleted RedisCluster, for there is no finalizer */
    public SentinelEventSource(Connections connections, PromotionLabels promotions, Consumer<RedisCluster> onDeleted) {
        super(Void.class, "sentinels");
        this.connections = connections;
        this.promotions = promotions;
        this.onDeleted = onDeleted;
    }

    /**
     * Listens from now on to a sentinel at one of these addresses, by the given password.
     *
     * @param nodes among which the Service is to follow the primary; none if it is to stay as it is
     */
    public void listen(
            RedisCluster cluster, ClusterCredentials credentials, List<String> sentinels, List<NodeView> nodes) {
        ResourceID id = ResourceID.fromResource(cluster);
        followed.put(id, nodes);
        SentinelListener listener = listeners.compute(id, (key, existing) -> {
            if (existing != null && existing.credentials().equals(credentials)) {
                return existing;
            }
            if (existing != null) {
                existing.close();
            }
            return new SentinelListener(
                    connections, credentials, () -> trigger(id), address -> follow(id, credentials, address));
        });
        listener.setAddresses(sentinels);
    }

    /** Stops moving the Service of a paused RedisCluster to a new primary. */
    public void stopFollowing(RedisCluster cluster) {
        followed.remove(ResourceID.fromResource(cluster));
    }

    /** Reconciles a RedisCluster as soon as possible. */
    public void trigger(ResourceID id) {
        if (isRunning()) {
            getEventHandler().handleEvent(new Event(id));
        }
    }

    private void follow(ResourceID id, ClusterCredentials credentials, String address) {
        if (isRunning()) {
            List<NodeView> nodes = followed.getOrDefault(id, List.of());
            promotions.apply(id.getNamespace().orElseThrow(), credentials, nodes, address);
        }
    }

    @Override
    public void onResourceDeleted(RedisCluster cluster) {
        followed.remove(ResourceID.fromResource(cluster));
        SentinelListener listener = listeners.remove(ResourceID.fromResource(cluster));
        if (listener != null) {
            listener.close();
        }
        onDeleted.accept(cluster);
    }

    @Override
    public Set<Void> getSecondaryResources(RedisCluster cluster) {
        return Set.of();
    }

    @Override
    public void stop() {
        super.stop();
        listeners.values().forEach(SentinelListener::close);
        listeners.clear();
        followed.clear();
    }
}
