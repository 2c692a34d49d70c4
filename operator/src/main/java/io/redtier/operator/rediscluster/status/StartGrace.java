package io.redtier.operator.rediscluster.status;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Withholds the approvals that give up the data of missing pods, until those pods have had time to start. The time counts
 * from the first request, because the pods of a RedisCluster that was down for hours also return one by one. Thread-safe.
 */
public final class StartGrace {

    private final Duration grace;

    /** When each kind of request is offered. A new leader starts again, unless the status has the offer already. */
    private final ClusterMemory.Slot<Map<ApprovalKind, Instant>> deadlines;

    public StartGrace(ClusterMemory memory, Duration grace) {
        this.deadlines = memory.slot();
        this.grace = grace;
    }

    /** Returns the state without the requests that are too early. */
    public ClusterState apply(RedisCluster cluster, ClusterState found, Instant now) {
        String uid = cluster.getMetadata().getUid();
        Map<ApprovalKind, Instant> earlier = deadlines.getOrDefault(uid, Map.of());
        Map<ApprovalKind, Instant> due = new EnumMap<>(ApprovalKind.class);
        found.plan().problems().stream()
                .filter(StartGrace::waitsForPods)
                .flatMap(problem -> problem.approvals().stream())
                .forEach(request -> due.put(request.kind(), earlier.getOrDefault(request.kind(), now.plus(grace))));
        deadlines.put(uid, due);
        // A large data set can take longer to load than any fixed period.
        boolean loading = found.nodes().stream().anyMatch(node -> node.state() == NodeView.State.LOADING);
        return keep(found, kind -> isOffered(cluster, kind) || (!loading && !now.isBefore(due.get(kind))));
    }

    /** Returns the state at the start of an outage, when no pod has had time to start. */
    static ClusterState withholdAll(ClusterState found) {
        return keep(found, kind -> false);
    }

    private static ClusterState keep(ClusterState found, Predicate<ApprovalKind> offered) {
        return found.withProblems(found.plan().problems().stream()
                .map(problem -> new Problem(
                        problem.reason(),
                        problem.message(),
                        problem.approvals().stream()
                                .filter(request -> !waitsForPods(problem) || offered.test(request.kind()))
                                .toList()))
                .toList());
    }

    private static boolean waitsForPods(Problem problem) {
        return problem.reason() == Degraded.WAITING_FOR_NODES;
    }

    private static boolean isOffered(RedisCluster cluster, ApprovalKind kind) {
        return ApprovalStatus.previous(cluster).stream()
                .anyMatch(entry -> kind.name().equals(entry.getKind())
                        && Degraded.WAITING_FOR_NODES.name().equals(entry.getReason()));
    }
}
