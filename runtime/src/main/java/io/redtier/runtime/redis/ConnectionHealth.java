package io.redtier.runtime.redis;

import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.UnusableNode;
import io.redtier.runtime.redis.cluster.ClusterNodes;
import io.redtier.runtime.redis.health.NodeHealth;
import io.redtier.runtime.redis.reconnect.Outage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Derives the health of a {@link RedisConnection} from its parts, without a call to Redis. */
record ConnectionHealth(
        String cluster,
        ClusterEntry entry,
        ClientSupervisor supervisor,
        NodeHealth primary,
        ClusterNodes nodes,
        Replicas replicas) {
    boolean isReachable() {
        return supervisor.isConnected() && supervisor.outage() == null && primary.isClosed() && nodes.allHealthy();
    }

    List<UnusableNode> unusableNodes() {
        Map<String, String> reasons = new TreeMap<>(replicas.unusable());
        reasons.putAll(nodes.unusable());
        Outage outage = supervisor.outage();
        if (outage != null) {
            List<?> failed = outage.located() ? supervisor.primaries().all().get() : entry.endpoints();
            failed.forEach(node -> reasons.put(node.toString(), outage.reason()));
        }
        return reasons.entrySet().stream()
                .map(node -> new UnusableNode(cluster, node.getKey(), node.getValue()))
                .toList();
    }
}
