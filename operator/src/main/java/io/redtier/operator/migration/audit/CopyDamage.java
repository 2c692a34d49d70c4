package io.redtier.operator.migration.audit;

import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.MigrationConditions.CopyIntact;
import io.redtier.crds.conditions.StatusCondition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Tracks which Redis nodes of a copy lack data of the source although their replication offsets are equal. Pure;
 * immutable.
 *
 * @param nodes by pod; a node whose counters have always been 0 has no entry
 */
public record CopyDamage(Map<String, NodeDamage> nodes) {

    /**
     * The Redis pods of the copy.
     *
     * @param addresses the IP address of each pod that should exist, by name
     * @param isSource whether an address from which a node replicates leads to the source
     */
    public record Topology(Map<String, String> addresses, Predicate<String> isSource) {}

    public CopyDamage {
        nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
    }

    /** Returns the state after these readings. A node without a reading keeps its state. */
    public CopyDamage after(Collection<NodeReading> readings, Topology topology, Instant now) {
        Map<String, NodeDamage> own = new TreeMap<>(nodes);
        for (NodeReading node : readings) {
            own.put(node.pod(), of(node.pod()).after(node, isFromPeer(node, topology), now.getEpochSecond()));
        }
        Map<String, NodeDamage> next = new TreeMap<>(own);
        for (NodeReading node : readings) {
            if (isFromPeer(node, topology) && node.link().everUp()) {
                // A disconnected node has not received a repair of its peer.
                Map<String, NodeDamage> peers = node.link().isUp() ? own : nodes;
                for (String peer : possiblePeers(node, topology)) {
                    next.put(node.pod(), next.get(node.pod()).inheriting(peers.getOrDefault(peer, NodeDamage.NONE)));
                }
            }
        }
        next.values().removeIf(node -> !node.needsRecord());
        return new CopyDamage(next);
    }

    private NodeDamage of(String pod) {
        return nodes.getOrDefault(pod, NodeDamage.NONE);
    }

    private static boolean isFromPeer(NodeReading node, Topology topology) {
        return !topology.isSource().test(node.link().host());
    }

    /** If no pod has the address any more, the data may be from any of them. */
    private static Collection<String> possiblePeers(NodeReading node, Topology topology) {
        Optional<String> peer = topology.addresses().entrySet().stream()
                .filter(pod -> pod.getValue().equals(node.link().host()))
                .map(Map.Entry::getKey)
                .findFirst();
        return peer.<Collection<String>>map(List::of)
                .orElse(topology.addresses().keySet());
    }

    /** Returns the condition {@code CopyIntact} of the pods that should exist. Its first sentence states the risk. */
    public StatusCondition condition(Topology topology) {
        List<String> skipped = pods(topology, NodeDamage::skipped);
        List<String> evicted = pods(topology, NodeDamage::evicted);
        if (skipped.isEmpty() && evicted.isEmpty()) {
            return CopyIntact.NO_ERRORS.with("the Redis nodes have applied every command that they received");
        }
        List<String> losses = new ArrayList<>();
        List<String> remedies = new ArrayList<>();
        if (!skipped.isEmpty()) {
            losses.add("writes that " + Listing.names(skipped) + " could not apply");
            remedies.add("fix the error that the Redis log marks as CRITICAL");
        }
        if (!evicted.isEmpty()) {
            losses.add("keys that " + Listing.names(evicted) + " evicted");
            remedies.add("remove replica-ignore-maxmemory from spec.config");
        }
        return CopyIntact.COPY_DIVERGED.with("the copy lacks " + String.join(", and ", losses) + ". First "
                + String.join(" and ", remedies) + ", then recreate the RedisCluster without its volumes");
    }

    private List<String> pods(Topology topology, Predicate<NodeDamage> damaged) {
        return nodes.keySet().stream()
                .filter(pod -> topology.addresses().containsKey(pod) && damaged.test(of(pod)))
                .toList();
    }
}
