package io.redtier.operator.migration;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.crds.conditions.MigrationConditions.Promoted;
import io.redtier.crds.rediscluster.Promotion;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.externalredis.Obstacle;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.Connections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A RedisCluster as the target of a cut-over. */
record ClusterTarget(
        KubernetesClient client,
        Connections connections,
        RedisCluster cluster,
        List<NodeView> followers,
        ClusterCredentials credentials,
        PromotionGate gate,
        Consumer<String> recording,
        Runnable promotion)
        implements CutOverTarget {

    @Override
    public List<String> slots() {
        return Optional.ofNullable(Migration.source(cluster).getSlots()).orElse(List.of());
    }

    @Override
    public Node open(int shard) throws Obstacle {
        if (followers.size() != Math.max(1, slots().size())
                || shard >= followers.size()
                || !followers.get(shard).isUp()) {
            throw new Obstacle(
                    Promoted.COPY_NOT_FOLLOWING,
                    "not every shard has a running Redis node with the copy; the promotion continues when all have."
                            + " See the condition Following");
        }
        NodeView follower = followers.get(shard);
        if (!follower.hasCurrentFiles() && cluster.getSpec().getSource().getPromote() != Promotion.Force) {
            throw new Obstacle(
                    Promoted.COPY_INCOMPLETE,
                    "the promotion waits until the append-only file of " + follower.pod()
                            + " holds the copy. If this persists, see the condition Degraded");
        }
        return new Node(follower.pod(), connections.redis(follower.ip(), credentials));
    }

    @Override
    public boolean isCommitted() {
        return isCommitted(client, cluster);
    }

    /** For a RedisCluster that was deleted, its last known status decides. */
    static boolean isCommitted(KubernetesClient client, RedisCluster cluster) {
        return Migration.source(cluster).getPromotedAt() != null || PromotionRecord.exists(client, cluster);
    }

    @Override
    public void commit(String writeCounters) throws Obstacle {
        try {
            recording.accept(writeCounters);
        } catch (KubernetesClientException e) {
            if (e.getCode() >= 400 && e.getCode() < 500) {
                throw new Obstacle(
                        Promoted.PROMOTION_NOT_RECORDED,
                        "the API server rejected the record of the promotion with status " + e.getCode()
                                + "; the promotion is retried");
            }
            throw e;
        }
    }

    @Override
    public void promote() {
        promotion.run();
    }
}
