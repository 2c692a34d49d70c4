package io.redtier.operator.rediscluster.status;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Withholds the approvals that give up the data of missing pods, until those pods have had time to start. The time counts
 * from the first request, because the pods of a RedisCluster that was down for hours also return one by one. Thread-safe.
 */
public final class StartGrace {

    private final Duration grace;

    /** When the requests of each outage are offered. A new leader starts again, unless the status has the offer already. */
    private final ClusterMemory.Slot<Map<Key, Instant>> deadlines;

    private record Key(ApprovalKind kind, String subject) {

        static Key of(ApprovalRequest request) {
            return new Key(request.kind(), request.outage().subject());
        }
    }

    public StartGrace(ClusterMemory memory, Duration grace) {
        this.deadlines = memory.slot();
        this.grace = grace;
    }

    /** Returns the state without the requests that are too early. */
    public ClusterState apply(RedisCluster cluster, ClusterState found, Instant now) {
        String uid = cluster.getMetadata().getUid();
        Map<Key, Instant> earlier = deadlines.getOrDefault(uid, Map.of());
        Map<Key, Instant> due = found.plan().problems().stream()
                .filter(StartGrace::waitsForPods)
                .flatMap(problem -> problem.approvals().stream())
                .collect(Collectors.toMap(
                        Key::of,
                        request -> isOffered(cluster, request)
                                ? now
                                : earlier.getOrDefault(Key.of(request), now.plus(grace)),
                        BinaryOperator.minBy(Instant::compareTo)));
        deadlines.put(uid, due);
        // A large data set can take longer to load than any fixed period.
        return keep(
                found,
                request -> isOffered(cluster, request)
                        || (!request.outage().loading() && !now.isBefore(due.get(Key.of(request)))));
    }

    /** Returns the state at the start of an outage, when no pod has had time to start. */
    static ClusterState withholdAll(ClusterState found) {
        return keep(found, request -> false);
    }

    private static ClusterState keep(ClusterState found, Predicate<ApprovalRequest> offered) {
        return found.withProblems(found.plan().problems().stream()
                .map(problem -> new Problem(
                        problem.reason(),
                        problem.message(),
                        problem.approvals().stream()
                                .filter(request -> !waitsForPods(problem) || offered.test(request))
                                .toList()))
                .toList());
    }

    private static boolean waitsForPods(Problem problem) {
        return problem.reason() == Degraded.WAITING_FOR_NODES;
    }

    private static boolean isOffered(RedisCluster cluster, ApprovalRequest request) {
        return ApprovalStatus.previous(cluster).stream()
                .anyMatch(entry -> request.id().equals(entry.getId())
                        && Degraded.WAITING_FOR_NODES.name().equals(entry.getReason()));
    }
}
