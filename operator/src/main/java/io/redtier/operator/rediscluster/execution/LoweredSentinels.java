package io.redtier.operator.rediscluster.execution;

import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.plan.DownAfterStep.Lower;
import io.redtier.operator.rediscluster.plan.DownAfterStep.Restore;
import io.redtier.operator.rediscluster.plan.SentinelView;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** Remembers whose downAfter this process has lowered, so that it can be restored without observing them again. Thread-safe. */
final class LoweredSentinels {

    private final Slot<Map<String, Restore>> byPod;

    LoweredSentinels(ClusterMemory memory) {
        this.byPod = memory.slot();
    }

    void add(String clusterUid, Lower step) {
        for (SentinelView sentinel : step.sentinels()) {
            long before = sentinel.watch().orElseThrow().settings().downAfterMillis();
            of(clusterUid).put(sentinel.pod(), new Restore(sentinel, before, "the sentinels promoted a replica"));
        }
    }

    void remove(String clusterUid, Restore step) {
        of(clusterUid).remove(step.sentinel().pod());
    }

    /** Returns the steps for after a promotion. A late message that names the crashed primary itself has none. */
    List<Restore> restoresAfter(String clusterUid, String promotedIp) {
        return byPod.getOrDefault(clusterUid, Map.of()).values().stream()
                .filter(step -> !step.sentinel().watches(promotedIp))
                .toList();
    }

    private Map<String, Restore> of(String clusterUid) {
        return byPod.computeIfAbsent(clusterUid, uid -> new ConcurrentSkipListMap<>());
    }
}
