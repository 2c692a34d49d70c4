package io.redtier.operator.rediscluster.eviction;

import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.EvictionPolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.eviction.MemoryReduction.Usage;
import io.redtier.operator.rediscluster.model.ApprovalOffers;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether an edit that starts or ends eviction waits for an approval. Pure.
 *
 * @param before the {@code maxmemory-policy} that is in effect
 */
record EvictionChange(RedisCluster cluster, String before) {

    private static final String NO_EVICTION = EvictionPolicy.NOEVICTION.directiveValue();

    /** With the default reserve, caches store no new values beyond this share of {@code maxmemory}. */
    private static final double NEARLY_FULL = 0.9;

    private static final String KEPT_DATA = "locks, jobs, or the values of write-behind and only-copy caches";

    boolean starts() {
        return before.equals(NO_EVICTION) && !after().equals(NO_EVICTION);
    }

    /** A manifest that replaces the object ends eviction unintentionally, if it lacks a policy that was stored as a default. */
    boolean endsImplicitly() {
        return !before.equals(NO_EVICTION)
                && after().equals(NO_EVICTION)
                && cluster.getSpec().getMemory().getPolicy() == null;
    }

    /**
     * Returns why the start of eviction has to wait; empty if it is harmless or approved.
     *
     * @param workloads names of the workloads whose keys must not be evicted; empty if they are unknown
     * @param reduction the harm of a lower {@code maxmemory} in the same edit, which the approval also allows
     */
    Optional<BlockingError> objectionToStart(Optional<List<String>> workloads, Optional<String> reduction) {
        if (workloads.filter(List::isEmpty).isPresent()) {
            return Optional.empty();
        }
        String owners = workloads
                .map(names -> "the policies of " + Listing.names(names))
                .orElse("policies that the operator has not loaded yet");
        return objection(
                request(ApprovalKind.StartEviction, "the keys that Redis evicts, including " + KEPT_DATA),
                "Redis could evict the data of " + owners + ": " + KEPT_DATA,
                reduction);
    }

    /**
     * Returns why the end of eviction has to wait; empty if it is harmless or approved.
     *
     * @param unobserved names of the pods that may hold data and do not answer
     */
    Optional<BlockingError> objectionToEnd(List<Usage> nodes, List<String> unobserved, Optional<String> reduction) {
        List<String> full = nodes.stream()
                .filter(node -> node.memory().usedBytes() > node.newMax() * NEARLY_FULL)
                .map(Usage::pod)
                .toList();
        if (full.isEmpty() && unobserved.isEmpty()) {
            return Optional.empty();
        }
        return objection(
                request(ApprovalKind.EndEviction, ""),
                "Redis could reject writes, because "
                        + (full.isEmpty()
                                ? "the memory use of " + Listing.names(unobserved) + " is unknown"
                                : "the memory of " + Listing.names(full) + " is nearly full"),
                reduction);
    }

    private Optional<BlockingError> objection(ApprovalRequest approval, String harm, Optional<String> reduction) {
        if (approval.isTaken(ClusterSpec.approved(cluster))) {
            return Optional.empty();
        }
        String cause = cluster.getSpec().getMemory().getPolicy() == null ? "is not set, which changes" : "changes";
        return Optional.of(ApprovalOffers.error(
                ConfigurationApplied.MEMORY_NEEDS_APPROVAL,
                "spec.memory.policy " + cause + " the eviction policy from " + before + " to " + after() + ". " + harm
                        + reduction.map(finding -> ". Also, " + finding).orElse("") + MemoryReduction.UNTIL_THEN
                        + " To keep the eviction policy, set spec.memory.policy: " + before,
                cluster,
                approval));
    }

    private ApprovalRequest request(ApprovalKind kind, String discards) {
        return new ApprovalRequest(
                kind, MemoryReduction.approvalId(cluster), "change the eviction policy to " + after(), discards);
    }

    private String after() {
        return EvictionPolicy.of(cluster.getSpec()).directiveValue();
    }
}
