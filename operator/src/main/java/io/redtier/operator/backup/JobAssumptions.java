package io.redtier.operator.backup;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.backup.BackupJob.Order;
import io.redtier.operator.backup.BackupJob.Source;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the Job of a backup assumes about its RedisCluster. A Job cannot be changed, so it is replaced when a retry would fail for
 * an assumption that no longer holds. Immutable.
 *
 * @param sources names of the pods that snapshots are taken from, one for each shard
 * @param tls whether they are reached with TLS
 */
record JobAssumptions(List<String> sources, boolean tls) {

    /** On the Job: this record as JSON. */
    static final String ANNOTATION = "redtier.io/assumptions";

    static JobAssumptions of(Order order, RedisCluster cluster) {
        return new JobAssumptions(order.sources().stream().map(Source::pod).toList(), ClusterSpec.servesTls(cluster));
    }

    /** Reads the annotation; empty for a Job of a version before 0.3. */
    static Optional<JobAssumptions> of(Job job) {
        return Optional.ofNullable(job.getMetadata().getAnnotations().get(ANNOTATION))
                .map(json -> Serialization.unmarshal(json, JobAssumptions.class));
    }

    /** Returns what has changed in the RedisCluster; empty if the Job still fits. */
    Optional<String> change(RedisCluster cluster) {
        if (tls != ClusterSpec.servesTls(cluster)) {
            return Optional.of("TLS was turned " + (tls ? "off" : "on"));
        }
        if (!BackupPlan.isWhole(cluster)) {
            return Optional.of("resharding is in progress");
        }
        List<NodeStatus> nodes = Optional.ofNullable(cluster.getStatus())
                .map(RedisClusterStatus::getNodes)
                .orElse(List.of());
        List<NodeStatus> usable = nodes.stream()
                .filter(node -> sources.contains(node.getPod()) && Boolean.TRUE.equals(node.getReady()))
                .filter(node ->
                        node.getRole() == NodeRole.Replica || cluster.getSpec().getReplicas() == 0)
                .toList();
        if (usable.size() < sources.size()) {
            return Optional.of("a source pod is no longer a ready replica");
        }
        return shards(usable).equals(shards(nodes)) ? Optional.empty() : Optional.of("the shards have changed");
    }

    private static Set<Integer> shards(List<NodeStatus> nodes) {
        return nodes.stream().map(NodeStatus::getShard).filter(Objects::nonNull).collect(Collectors.toSet());
    }
}
