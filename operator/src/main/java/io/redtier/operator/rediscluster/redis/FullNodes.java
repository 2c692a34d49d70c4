package io.redtier.operator.rediscluster.redis;

import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Which nodes were at a limit when they were last asked: what one says changes there with every key and every client,
 * and what is said of it is not to change as often. Thread-safe.
 */
final class FullNodes {

    /** By UID of the pod, by UID of the RedisCluster. */
    private final Slot<Map<String, Full>> full;

    FullNodes(ClusterMemory memory) {
        this.full = memory.slot();
    }

    /**
     * The limits that a node has reached. Immutable.
     *
     * @param clients whether it refuses more of them
     */
    record Full(MemoryShortage shortage, boolean clients) {

        static final Full NOT = new Full(MemoryShortage.NONE, false);

        /** Returns whether the Redis node rejects writes that need memory. */
        boolean memory() {
            return shortage.active();
        }

        /** The same after it has said something new. */
        Full after(Info info) {
            return new Full(shortage.after(info), info.hasAllClients(clients));
        }
    }

    /** What is so now that a node has said this. */
    Full check(String clusterUid, String podUid, Info info) {
        Map<String, Full> pods = full.computeIfAbsent(clusterUid, uid -> new ConcurrentHashMap<>());
        Full now = pods.getOrDefault(podUid, Full.NOT).after(info);
        pods.put(podUid, now);
        return now;
    }

    /** Forgets all pods of a RedisCluster but these. */
    void keepOnly(String clusterUid, Set<String> podUids) {
        Optional.ofNullable(full.get(clusterUid))
                .ifPresent(pods -> pods.keySet().retainAll(podUids));
    }
}
