package io.redtier.operator.rediscluster.redis;

import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.sharding.ShardNode;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Liveness of nodes that are no pods: tells them from deleted pods. Redis calls another node connected as soon as it
 * has begun to connect to it, and where a network drops what is sent to the address of a deleted pod, that is until the
 * node is taken for failed. So only who has been heard of again since the first look counts as connected. Losing the
 * memory of it costs one more look. Thread-safe.
 */
final class NodeLiveness {

    /** More than clocks and the seconds in which nodes gossip differ by. */
    private static final long CLEARLY_LATER_MILLIS = 1500;

    private final Clock clock;

    /** When each node that is no pod had been heard of at the first look, by its id, by UID of the RedisCluster. */
    private final Slot<Map<String, Long>> first;

    NodeLiveness(ClusterMemory memory, Clock clock) {
        this.first = memory.slot();
        this.clock = clock;
    }

    /**
     * The same nodes, connected to those of their peers that are no pods, at the address of none, only where these
     * live.
     */
    List<ShardNode> check(String clusterUid, List<ShardNode> nodes) {
        Set<String> pods = nodes.stream().map(ShardNode::ip).collect(Collectors.toSet());
        long now = clock.millis();
        Map<String, Long> latest = new HashMap<>();
        nodes.stream()
                .flatMap(node -> node.entries().stream())
                .filter(entry -> entry.liveness().connected() && !pods.contains(entry.ip()))
                .forEach(
                        entry -> latest.merge(entry.id(), now - entry.liveness().silentMillis(), Math::max));
        if (latest.isEmpty()) {
            first.remove(clusterUid);
            return nodes;
        }
        Map<String, Long> before = first.getOrDefault(clusterUid, Map.of());
        Map<String, Long> since = new HashMap<>();
        latest.forEach((id, heard) -> since.put(id, Math.min(heard, before.getOrDefault(id, heard))));
        first.put(clusterUid, since);
        Set<String> unproven = latest.keySet().stream()
                .filter(id -> latest.get(id) - since.get(id) < CLEARLY_LATER_MILLIS)
                .collect(Collectors.toSet());
        return nodes.stream()
                .map(node -> node.with(node.entries().stream()
                        .map(entry -> unproven.contains(entry.id()) ? entry.unconnected() : entry)
                        .toList()))
                .toList();
    }
}
