package io.redtier.operator.rediscluster.recovery;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.crds.rediscluster.AutoRecoverySpec;
import io.redtier.crds.rediscluster.RecoveryStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.Formation;
import io.redtier.operator.rediscluster.model.Restoration;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.sharding.Slots;
import io.redtier.runtime.document.values.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides when the operator grants an approval. A grant is an annotation on a private copy of the RedisCluster, and is
 * valid for one plan. A new leader measures an outage from its own first observation. Thread-safe.
 */
public final class AutoRecovery {

    private final ClusterMemory.Slot<Outages> outages;
    private final Duration startGrace;

    /** An observation whose plan has the approved step. The plan may run only after {@code record} is stored. */
    public record Grant(RecoveryStatus record, Observed observed) {}

    public AutoRecovery(ClusterMemory memory, Duration startGrace) {
        this.outages = memory.slot();
        this.startGrace = startGrace;
    }

    /**
     * Measures the outages, and returns the grant that is due.
     *
     * @param observer observes the Redis nodes again, and plans for the given copy of the RedisCluster
     */
    public Optional<Grant> decide(
            RedisCluster cluster, Observed seen, Function<RedisCluster, Observed> observer, Instant now) {
        measure(cluster, seen, now);
        Plan plan = seen.nodes().plan();
        // An administrator's approval comes first.
        if (!AutoRecoverySpec.isEnabledIn(cluster.getSpec()) || plan.approved()) {
            return Optional.empty();
        }
        for (Problem problem : plan.problems()) {
            if (due(cluster, problem).filter(due -> !now.isBefore(due)).isEmpty()) {
                continue;
            }
            ApprovalRequest request = RecoveryChoice.of(problem).orElseThrow();
            Slots slots = RecoveryRecord.slots(request);
            Observed approved = observer.apply(withApproval(cluster, request));
            if (takesStep(seen, approved) && isUnchanged(seen, approved)) {
                Instant since = outagesOf(cluster).since(slots).orElseThrow();
                return Optional.of(new Grant(
                        RecoveryRecord.granted(cluster, problem.reason(), request, since, now),
                        withoutAcceptance(approved).with(seen.configured())));
            }
        }
        return Optional.empty();
    }

    /** Returns when the next grant is due, by the last call of {@link #decide}. */
    public Optional<Instant> nextGrant(RedisCluster cluster, Plan plan) {
        return plan.problems().stream()
                .filter(any -> AutoRecoverySpec.isEnabledIn(cluster.getSpec()))
                .flatMap(problem -> due(cluster, problem).stream())
                .min(Comparator.naturalOrder());
    }

    /** Returns the problems, whose messages say what {@code spec.autoRecovery} does or would do about them. */
    public List<Problem> explain(RedisCluster cluster, Plan plan) {
        return plan.problems().stream()
                .map(problem -> hint(cluster, problem)
                        .map(hint ->
                                new Problem(problem.reason(), problem.message() + ". " + hint, problem.approvals()))
                        .orElse(problem))
                .toList();
    }

    /** A hint must not contain "To", with which released plugins find the start of an approval's sentence. */
    private Optional<String> hint(RedisCluster cluster, Problem problem) {
        Optional<Instant> due = due(cluster, problem);
        if (!AutoRecoverySpec.isEnabledIn(cluster.getSpec())) {
            return due.map(any -> "For a cache, spec.autoRecovery lets the operator decide");
        }
        if (due.isPresent()) {
            return Optional.of("Because of spec.autoRecovery, the operator decides at "
                    + due.get().truncatedTo(ChronoUnit.SECONDS));
        }
        if (choice(cluster, problem).isPresent()) {
            return Optional.of("A primary may still serve clients. Because of spec.autoRecovery, the operator decides"
                    + " once no primary has served for " + after(cluster));
        }
        return problem.approvals().stream()
                .findFirst()
                .filter(request -> request.mayBeUndone() && mayGrant(cluster, request))
                .map(any -> "As long as a missing Redis node could undo a recovery, spec.autoRecovery waits");
    }

    /** Records for how long slots have been unwritable. */
    public void measure(RedisCluster cluster, Observed seen, Instant now) {
        Slots unwritable = isSuspended(cluster)
                ? Slots.NONE
                : WriteAvailability.unwritable(
                        cluster, seen.nodes(), seen.pods().ready());
        Slots requested = seen.nodes().plan().problems().stream()
                .flatMap(problem -> RecoveryChoice.of(problem).stream())
                .map(RecoveryRecord::slots)
                .reduce(Slots.NONE, Slots::and);
        boolean anyNodeUp = seen.nodes().nodes().stream().anyMatch(NodeView::isUp);
        outages.put(cluster.getMetadata().getUid(), outagesOf(cluster).next(unwritable, requested, anyNodeUp, now));
    }

    private Outages outagesOf(RedisCluster cluster) {
        return outages.getOrDefault(cluster.getMetadata().getUid(), Outages.NONE);
    }

    private Optional<Instant> due(RedisCluster cluster, Problem problem) {
        Duration after = Durations.parse(after(cluster));
        // After a long outage, the first pod that returns must not win against the pods that follow it.
        Duration grace = problem.reason() == Degraded.WAITING_FOR_NODES
                ? Collections.min(List.of(after, startGrace))
                : Duration.ZERO;
        return choice(cluster, problem)
                .flatMap(request -> outagesOf(cluster).due(RecoveryRecord.slots(request), after, grace));
    }

    private static String after(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getSpec().getAutoRecovery())
                .map(AutoRecoverySpec::getAfter)
                .orElse(AutoRecoverySpec.DEFAULT_AFTER);
    }

    private static Optional<ApprovalRequest> choice(RedisCluster cluster, Problem problem) {
        return RecoveryChoice.of(problem).filter(request -> mayGrant(cluster, request));
    }

    /** The first pods may take any time to start, so a new RedisCluster gets only an approval that its status offers. */
    private static boolean mayGrant(RedisCluster cluster, ApprovalRequest request) {
        RedisClusterStatus status = cluster.getStatus();
        return status != null
                && !isSuspended(cluster)
                && (!Formation.isUnderWay(status)
                        || Stream.ofNullable(status.getPendingApprovals())
                                .flatMap(List::stream)
                                .anyMatch(offer -> request.isTaken(offer.getId())));
    }

    static boolean isSuspended(RedisCluster cluster) {
        return ClusterSpec.isPaused(cluster)
                || cluster.isMarkedForDeletion()
                || Restoration.isUnderWay(cluster)
                || Following.hasCopy(cluster);
    }

    private static RedisCluster withApproval(RedisCluster cluster, ApprovalRequest request) {
        RedisCluster copy = Serialization.clone(cluster);
        copy.setMetadata(cluster.getMetadata()
                .edit()
                .addToAnnotations(ClusterSpec.APPROVE, request.id())
                .build());
        copy.getStatus().setAcceptedApproval(null);
        return copy;
    }

    /** An approved step can still wait for something else, and must then not hold up other shards. */
    private static boolean takesStep(Observed before, Observed approved) {
        Plan without = before.nodes().plan();
        Plan with = approved.nodes().plan();
        List<String> anyway = without.steps().stream().map(Step::describe).toList();
        return with.approved()
                && (!with.epoch().equals(without.epoch())
                        || with.steps().stream().anyMatch(step -> !anyway.contains(step.describe())));
    }

    /** An approval's ID stays the same when a missing Redis node starts to load, or its pod becomes ready. */
    private static boolean isUnchanged(Observed before, Observed after) {
        return states(before).equals(states(after))
                && before.pods().ready().containsAll(after.pods().ready());
    }

    private static List<NodeView.State> states(Observed observed) {
        return observed.nodes().nodes().stream().map(NodeView::state).toList();
    }

    /** Otherwise the status would report the real annotation, whatever it holds, as accepted. */
    private static Observed withoutAcceptance(Observed seen) {
        Plan plan = seen.nodes().plan();
        return seen.with(seen.nodes().with(new Plan(plan.primary(), plan.steps(), plan.problems(), plan.epoch())));
    }
}
