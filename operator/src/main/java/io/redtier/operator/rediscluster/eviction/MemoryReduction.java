package io.redtier.operator.rediscluster.eviction;

import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.EvictionPolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ApprovalOffers;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.sharding.ShardNode.NodeMemory;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Compares the memory that the Redis nodes use with the {@code maxmemory} that they are about to get. Pure.
 *
 * @param nodes the Redis nodes that answer
 * @param unobserved names of the pods that may hold data and do not answer, and whose {@code maxmemory} the spec lowers
 */
record MemoryReduction(RedisCluster cluster, List<Usage> nodes, List<String> unobserved) {

    static final String UNTIL_THEN = ". Until then, only the users of this generation are applied.";

    private static final String REMEDY = ". Expect more cache misses, or raise spec.memory";

    /**
     * The memory of one Redis node.
     *
     * @param keys 0 for a replica, whose keys its primary counts
     * @param newMax the coming {@code maxmemory} in bytes
     */
    record Usage(String pod, long keys, NodeMemory memory, long newMax) {

        boolean overflows() {
            return (memory.maxBytes() == 0 || newMax < memory.maxBytes()) && memory.usedBytes() > newMax;
        }

        /** Assumes that all keys have the same size. */
        long evictedKeys() {
            return overflows() ? share(keys, memory.usedBytes() - newMax, memory.dataBytes()) : 0;
        }
    }

    /**
     * Returns why the change has to wait; empty if it is harmless or approved.
     *
     * @param policies the number of policies that keep more than cached values here; empty if that is unknown
     */
    Optional<BlockingError> objection(Supplier<OptionalLong> policies) {
        ApprovalRequest approval = new ApprovalRequest(
                ApprovalKind.LowerMaxMemory,
                approvalId(cluster),
                "lower maxmemory anyway",
                evicts() ? "the keys that Redis evicts to fit the new maxmemory" : "");
        return finding(policies)
                .filter(any -> !approval.isTaken(ClusterSpec.approved(cluster)))
                .map(finding -> ApprovalOffers.error(
                        ConfigurationApplied.MEMORY_NEEDS_APPROVAL,
                        finding
                                + UNTIL_THEN
                                + (evictsCachedValues()
                                        ? " To avoid rejected writes, lower maxmemory in steps that are smaller than the reserve"
                                        : " Undo the change or delete keys"),
                        cluster,
                        approval));
    }

    /** Returns the ID for all changes of {@code spec.memory} in this generation, because the annotation holds only one. */
    static String approvalId(RedisCluster cluster) {
        return ApprovalRequest.idOf("lower maxmemory " + Rollout.edit(cluster));
    }

    /** Describes the harm of the new {@code maxmemory}; empty if it does none. */
    Optional<String> finding(Supplier<OptionalLong> policies) {
        List<String> full =
                nodes.stream().filter(Usage::overflows).map(Usage::pod).toList();
        if (full.isEmpty() && unobserved.isEmpty()) {
            return Optional.empty();
        }
        String cause = full.isEmpty()
                ? "the memory use of " + Listing.names(unobserved) + " is unknown"
                : "the data of " + String.join(", ", full) + " exceeds the new maxmemory";
        return harm(policies).map(harm -> cause + ", so Redis " + harm);
    }

    private Optional<String> harm(Supplier<OptionalLong> policies) {
        if (evictsCachedValues()) {
            return Optional.of("would reject writes until the operator has evicted enough cached values, and"
                    + " permanently if the other keys do not fit");
        }
        if (!evicts()) {
            return Optional.of("would reject writes");
        }
        if (!ClusterSpec.evictsAnyKey(cluster)) {
            return Optional.of("would evict keys that have a TTL, and reject writes if those are too few");
        }
        OptionalLong count = policies.get();
        if (count.isEmpty()) {
            return Optional.of("could evict the locks or counters of policies, which the operator has not loaded yet");
        }
        return count.getAsLong() == 0
                ? Optional.empty()
                : Optional.of("could evict the locks or counters of " + count.getAsLong()
                        + (count.getAsLong() == 1 ? " policy" : " policies"));
    }

    /**
     * Returns the message about the keys that Redis will evict; empty if there are none.
     *
     * @param shards the number of shards that are to hold all keys; 0 if that number does not fall
     */
    Optional<String> evictions(int shards) {
        long keys = nodes.stream().mapToLong(Usage::keys).sum();
        long byMemory = nodes.stream().mapToLong(Usage::evictedKeys).sum();
        long byShards = shards == 0 || !ClusterSpec.evictsAnyKey(cluster) ? 0 : evictedOn(shards, keys);
        long evicted = Math.max(byMemory, byShards);
        if (!evicts()) {
            return Optional.empty();
        }
        if (evicted == 0) {
            return Optional.of("the lower maxmemory may evict keys, whose number is unknown while "
                            + Listing.names(unobserved) + " cannot be asked" + REMEDY)
                    .filter(any -> !unobserved.isEmpty());
        }
        return Optional.of((byShards > byMemory ? "the scale-in to " + shards + " shards" : "the lower maxmemory")
                + " evicts "
                + (ClusterSpec.evictsAnyKey(cluster) ? "about " : "up to about ") + evicted + " of " + keys + " keys ("
                + Math.round(100.0 * evicted / keys) + "%)" + REMEDY);
    }

    private long evictedOn(int shards, long keys) {
        List<Usage> primaries = nodes.stream().filter(node -> node.keys() > 0).toList();
        long data =
                primaries.stream().mapToLong(node -> node.memory().dataBytes()).sum();
        long room = primaries.stream()
                .mapToLong(node -> node.newMax() - node.memory().emptyBytes())
                .min()
                .orElse(0);
        return share(keys, data - shards * room, data);
    }

    private boolean evicts() {
        return EvictionPolicy.of(cluster.getSpec()) != EvictionPolicy.NOEVICTION;
    }

    private boolean evictsCachedValues() {
        return Boolean.TRUE.equals(cluster.getSpec().getMemory().getEvictCachedValues());
    }

    private static long share(long keys, long part, long whole) {
        return part <= 0 ? 0 : (long) Math.ceil(keys * Math.min(1.0, (double) part / Math.max(1, whole)));
    }
}
