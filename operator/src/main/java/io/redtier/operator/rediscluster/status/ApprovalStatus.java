package io.redtier.operator.rediscluster.status;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.PendingApproval;
import io.redtier.crds.rediscluster.Phase;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.model.ApprovalOffers;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives {@code status.pendingApprovals} and {@code status.acceptedApproval}. Pure. */
final class ApprovalStatus {

    private final RedisCluster cluster;
    private final ClusterState found;
    private final RedisClusterStatus before;
    private final Map<String, PendingApproval> earlier;
    private final Map<String, PendingApproval> requested;

    ApprovalStatus(RedisCluster cluster, ClusterState found, List<StatusCondition> conditions) {
        this.cluster = cluster;
        this.found = found;
        this.before = Optional.ofNullable(cluster.getStatus()).orElseGet(RedisClusterStatus::new);
        this.earlier = byId(previous(cluster).stream());
        this.requested = byId(Stream.of(
                        problems().flatMap(problem -> entries(problem.reason(), problem.approvals())),
                        found.error().stream().flatMap(error -> entries(error.reason(), error.approvals())),
                        found.rollout().refusal().stream()
                                .flatMap(one -> entries(ConfigurationApplied.ROLLOUT_FAILED, List.of(one.retry()))),
                        conditions.stream().flatMap(condition -> condition.approvals().stream()),
                        ScriptApprovals.of(found, previous(cluster)))
                .flatMap(entries -> entries));
    }

    /** Returns the pending approvals of the last status. */
    static List<PendingApproval> previous(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getStatus())
                .map(RedisClusterStatus::getPendingApprovals)
                .orElse(List.of());
    }

    void fill(RedisClusterStatus status, Instant now) {
        String id = ClusterSpec.approved(cluster);
        String accepted = before.getAcceptedApproval();
        Map<String, PendingApproval> pending = new LinkedHashMap<>(requested);
        boolean inForce = false;
        if (isAccepted(id)) {
            if (!ClusterSpec.isPaused(cluster) || id.equals(accepted)) {
                accepted = id;
                inForce = true;
                // A pod acts later and can fail, so its request stays until it stops asking.
                if (kindOf(id)
                        .filter(kind -> kind.scope() == ApprovalKind.Scope.POD)
                        .isEmpty()) {
                    pending.remove(id);
                }
            } else if (earlier.containsKey(id)) {
                // A paused RedisCluster has a plan with the approved step, but does not execute it.
                pending.putIfAbsent(id, earlier.get(id));
            }
        }
        status.setAcceptedApproval(!inForce && pending.containsKey(accepted) ? null : accepted);
        status.setPendingApprovals(
                pending.isEmpty()
                        ? null
                        : pending.values().stream()
                                .map(entry -> dated(entry, now))
                                .toList());
    }

    private boolean isAccepted(String id) {
        return found.plan().approved()
                || kindOf(id).filter(kind -> isAccepted(id, kind)).isPresent();
    }

    private Optional<ApprovalKind> kindOf(String id) {
        return Optional.ofNullable(requested.getOrDefault(id, earlier.get(id)))
                .flatMap(entry -> ApprovalKind.named(entry.getKind()));
    }

    private boolean isAccepted(String id, ApprovalKind kind) {
        boolean superseded = requested.values().stream()
                .anyMatch(entry -> kind.name().equals(entry.getKind()) && !earlier.containsKey(entry.getId()));
        boolean resolved = !requested.containsKey(id) && !superseded;
        return switch (kind.scope()) {
            case TOPOLOGY -> false;
            case GENERATION -> resolved && specEdits() == 0;
            // Any edit other than a pause or its end may have removed the cause of the request.
            case OPERATION -> resolved && specEdits() <= (wasPaused() == ClusterSpec.isPaused(cluster) ? 0 : 1);
            case POD -> resolved || requested.containsKey(id);
        };
    }

    /** Returns how often the spec has changed since the last status. */
    private long specEdits() {
        return Objects.requireNonNullElse(cluster.getMetadata().getGeneration(), 0L)
                - Objects.requireNonNullElse(before.getObservedGeneration(), 0L);
    }

    private boolean wasPaused() {
        return before.getPhase() == Phase.Paused;
    }

    private Stream<Problem> problems() {
        // The first pods may take any time to get their volumes and images.
        boolean starting = ClusterConditions.isForming(before)
                && found.rollout().rollingUpdate().troubles().isEmpty()
                && found.plan().problems().stream().noneMatch(DegradedCondition::needsAPerson);
        return Stream.of(
                        found.plan().problems().stream().filter(any -> !starting),
                        found.faults().deletedClaims().stream(),
                        found.observation().approvalNeeded().stream())
                .flatMap(problems -> problems);
    }

    private PendingApproval dated(PendingApproval entry, Instant now) {
        PendingApproval dated = Serialization.clone(entry);
        dated.setSince(Optional.ofNullable(earlier.get(entry.getId()))
                .map(PendingApproval::getSince)
                .orElseGet(() -> now.truncatedTo(ChronoUnit.SECONDS).toString()));
        return dated;
    }

    private static Stream<PendingApproval> entries(Reason reason, List<ApprovalRequest> requests) {
        return requests.stream().map(request -> ApprovalOffers.entry(reason.name(), request));
    }

    private static Map<String, PendingApproval> byId(Stream<PendingApproval> entries) {
        return entries.collect(
                Collectors.toMap(PendingApproval::getId, entry -> entry, (first, second) -> first, LinkedHashMap::new));
    }
}
