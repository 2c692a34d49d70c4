package io.redtier.operator.rediscluster.drain;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.redtier.operator.rediscluster.plan.NodeView;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The Redis pods that are absent, terminating or not ready, by name. Immutable. */
record DownPods(Map<String, Down> byName) {

    static final DownPods NONE = new DownPods(Map.of());

    /** How long a drain waits for a pod that no Kubernetes node can run. */
    static final Duration SCHEDULING_TIME = Duration.ofSeconds(10);

    /** How long a drain waits for any other pod. */
    static final Duration START_TIME = Duration.ofMinutes(5);

    record Down(boolean unschedulable, Instant awaitedUntil) {}

    /** Returns the pods that are down now. The wait restarts when a pod becomes unschedulable or is scheduled. */
    DownPods next(List<NodeView> nodes, Map<String, Pod> pods, Instant now) {
        Map<String, Down> down = new HashMap<>();
        for (NodeView node : nodes) {
            Pod pod = pods.get(node.pod());
            if (pod == null || pod.isMarkedForDeletion() || !Readiness.isPodReady(pod)) {
                boolean unschedulable = pod != null && isUnschedulable(pod);
                Down before = byName.get(node.pod());
                down.put(
                        node.pod(),
                        before != null && before.unschedulable() == unschedulable
                                ? before
                                : new Down(unschedulable, now.plus(unschedulable ? SCHEDULING_TIME : START_TIME)));
            }
        }
        return new DownPods(Map.copyOf(down));
    }

    /** Returns whether pods are down, and none of them is expected back soon. */
    boolean areStuck(Instant now) {
        return !byName.isEmpty() && byName.values().stream().noneMatch(down -> now.isBefore(down.awaitedUntil()));
    }

    private static boolean isUnschedulable(Pod pod) {
        return pod.getStatus().getConditions().stream()
                .anyMatch(condition ->
                        "PodScheduled".equals(condition.getType()) && "False".equals(condition.getStatus()));
    }
}
