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

    /**
     * Whether a primary rejects writes for lack of memory. At {@code maxmemory} that changes with every key, so a shortage
     * lasts until 5% is free, or until no write was rejected for a minute. Healthy caches may never leave 5% free. Immutable.
     *
     * @param rejectedWrites the server's count of OOM errors
     * @param confirmedAtMillis the server's uptime at the last sign of the shortage
     */
    record MemoryShortage(boolean active, long rejectedWrites, long confirmedAtMillis) {

        static final MemoryShortage NONE = new MemoryShortage(false, 0, 0);

        private static final long QUIET_MILLIS = 60_000;

        /** Returns the state after another observation. */
        MemoryShortage after(Info info) {
            String policy = info.text("maxmemory_policy");
            boolean neverEvicts = policy.equals("noeviction");
            boolean mayReject = info.reply().isPrimary() && (neverEvicts || policy.startsWith("volatile-"));
            if (!mayReject || !info.memory().isUsedUp(active)) {
                return NONE;
            }
            long rejected = info.reply().number("errorstat_OOM", "count");
            boolean rejectsNow = info.memory().isUsedUp(false) && (neverEvicts || !canFreeMemory(info));
            if (rejectsNow || (active && rejected > rejectedWrites)) {
                return new MemoryShortage(true, rejected, info.uptimeMillis());
            }
            long quietMillis = info.uptimeMillis() - confirmedAtMillis;
            return quietMillis >= 0 && quietMillis < QUIET_MILLIS ? this : NONE;
        }

        /** A server with a volatile policy is often slightly above maxmemory, and accepts writes while it can evict. */
        private static boolean canFreeMemory(Info info) {
            return info.number("lazyfree_pending_objects") > 0
                    || info.reply().databases().keySet().stream()
                            .anyMatch(database -> info.reply().number("db" + database, "expires") > 0);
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
