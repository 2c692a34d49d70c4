package io.redtier.operator.rediscluster.redis;

import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.plan.NodeView;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps the {@link TransferHistory} of every Redis pod. Thread-safe. */
final class Transfers {

    private final Slot<Map<String, TransferHistory>> byPodUid;
    private final Clock clock;

    Transfers(ClusterMemory memory, Clock clock) {
        this.byPodUid = memory.slot();
        this.clock = clock;
    }

    /** Records what a Redis node has reported, and returns its view with the progress. */
    NodeView observe(String clusterUid, NodeView node, Info info) {
        Instant now = clock.instant();
        TransferHistory history = pods(clusterUid)
                .compute(node.uid(), (uid, before) -> Objects.requireNonNullElse(before, TransferHistory.UNKNOWN)
                        .after(info, node.isWritingFiles(), now));
        return node.with(node.data().storage().with(history.transfer(info, now)));
    }

    /** Forgets all other pods of a RedisCluster. */
    void keepOnly(String clusterUid, Set<String> podUids) {
        pods(clusterUid).keySet().retainAll(podUids);
    }

    private Map<String, TransferHistory> pods(String clusterUid) {
        return byPodUid.computeIfAbsent(clusterUid, uid -> new ConcurrentHashMap<>());
    }
}
