package io.redtier.operator.rediscluster.observation;

import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.ObservedNodeConfig;
import io.redtier.operator.rediscluster.sharding.Shard;
import java.util.List;

/** One round of queries to the nodes of a RedisCluster, with everything that is needed to repeat it. Immutable. */
public record NodeAnswers(
        ClusterCredentials credentials,
        ClusterPods pods,
        boolean needsCopies,
        ObservedNodeConfig readings,
        ClusterObservation nodes) {

    /** Returns a value that stays equal as long as no client writes, and no role, link, slot, directive or plan changes. */
    public List<Object> summary() {
        return List.of(
                nodes.nodes().stream().map(NodeAnswers::withoutHeartbeats).toList(),
                readings.requested(),
                nodes.plan().primary().map(NodeView::pod),
                nodes.plan().steps(),
                nodes.plan().problems(),
                nodes.plan().epoch(),
                nodes.health(),
                nodes.topology()
                        .ownership()
                        .map(slots -> slots.shards().stream().map(Shard::slots).toList()),
                nodes.topology().groups().stream()
                        .map(group -> List.of(group.primary(), group.replicas()))
                        .toList(),
                nodes.sentinels(),
                nodes.later(),
                nodes.approvalNeeded());
    }

    /** Pings and the messages of sentinels advance the replication offset, but not the count of changes. */
    static List<Object> withoutHeartbeats(NodeView node) {
        NodeView.Data data = node.data();
        return List.of(
                node.uid(),
                node.state(),
                node.issue(),
                data.role(),
                data.replicationId(),
                data.previousReplicationId(),
                data.keys(),
                data.unsaved(),
                data.storage().files(),
                data.primaryHost(),
                data.linkUp(),
                data.link().copying(),
                data.link().barred(),
                data.progress().runId(),
                data.progress().changes(),
                data.progress().lastSave());
    }
}
