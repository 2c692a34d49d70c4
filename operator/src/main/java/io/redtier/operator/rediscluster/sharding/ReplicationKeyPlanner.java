package io.redtier.operator.rediscluster.sharding;

import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.sharding.ShardStep.RenewKey;
import io.redtier.operator.rediscluster.sharding.ShardStep.ShareKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Plans replication keys: each shard has its own, which all its nodes know. Replicas log in with it alone, so that one
 * whose primary is lost does not copy another node at that address. A node that joins a shard gets its key; this fixes
 * what an earlier version of the operator, a lost volume or a person has left. Pure.
 */
final class ReplicationKeyPlanner {

    private ReplicationKeyPlanner() {}

    /** @param erased nodes that are about to be erased, and get a key of their own */
    static List<Step> steps(SlotOwnership ownership, Set<ShardNode> erased) {
        List<Step> steps = new ArrayList<>();
        List<ShardNode> primaries =
                ownership.shards().stream().map(Shard::primary).toList();
        for (Shard shard : ownership.shards()) {
            ShardNode primary = shard.primary();
            if (primary.key().isEmpty() || isKeyOfAnother(primary, primaries)) {
                steps.add(new RenewKey(
                        primary, "its shard has no dedicated replication key, or the key predates the last rotation"));
                continue; // The replicas stay connected, and get it next.
            }
            shard.replicas().stream()
                    .filter(replica -> !replica.key().equals(primary.key()))
                    .forEach(replica -> steps.add(
                            new ShareKey(replica, primary, "the replica needs the key to replicate from its primary")));
        }
        ownership.free().stream()
                .filter(node -> !erased.contains(node))
                .filter(node -> node.primaryId().isEmpty() && isKeyOfAnother(node, primaries))
                .forEach(node -> steps.add(
                        new RenewKey(node, "the node has the replication key of a shard that it does not belong to")));
        return steps;
    }

    private static boolean isKeyOfAnother(ShardNode node, List<ShardNode> primaries) {
        return primaries.stream()
                .anyMatch(
                        other -> !other.pod().equals(node.pod()) && other.key().equals(node.key()));
    }
}
