package io.redtier.operator.rediscluster.status;

import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.sharding.Shard;
import io.redtier.operator.rediscluster.sharding.SlotOwnership;
import io.redtier.operator.rediscluster.upgrade.RunningServer;
import java.util.Optional;

/** Status fields that only mode Cluster has, or fills in another way. Pure. */
final class ShardedStatus {

    /**
     * The shard whose replicas stand for those of all: {@code replicas} is a number per shard, so what an autoscaler
     * reads beside it must be, too.
     */
    static final int SAMPLE = 0;

    private ShardedStatus() {}

    static void fill(
            RedisClusterStatus status, RedisClusterStatus before, SlotOwnership ownership, ClusterState found) {
        status.setPrimaries(found.servingShards().size());
        status.setSlotsAssigned(ownership.served());
        RunningServer.report(
                ownership.shards().stream().map(shard -> shard.primary().node()), before, status);
        status.setNodes(
                found.nodes().stream().map(node -> node(node, ownership, found)).toList());
        status.setReplicas((int) ownership.shards().stream()
                .filter(shard -> shard.number() == SAMPLE)
                .mapToLong(shard -> shard.replicas().size())
                .sum());
        status.setReadyReplicas((int) ownership.shards().stream()
                .mapToLong(shard -> shard.replicas().stream()
                        .filter(replica ->
                                shard.isInSync(replica) && found.readyPods().contains(replica.pod()))
                        .count())
                .min()
                .orElse(0));
    }

    private static NodeStatus node(NodeView node, SlotOwnership ownership, ClusterState found) {
        Optional<Shard> shard = ownership.shards().stream()
                .filter(s ->
                        s.primary().node() == node || s.replicas().stream().anyMatch(replica -> replica.node() == node))
                .findFirst();
        NodeStatus status = StatusBuilder.node(node, shard.map(s -> s.primary().node()), found);
        shard.ifPresent(s -> {
            status.setShard(s.number());
            status.setSlots(s.primary().node() == node ? s.slots().toString() : null);
        });
        return status;
    }
}
