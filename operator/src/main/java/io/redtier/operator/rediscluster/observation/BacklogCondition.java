package io.redtier.operator.rediscluster.observation;

import io.redtier.crds.conditions.FeatureConditions.SmallBacklog;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.config.ReplicationBuffers;
import io.redtier.operator.rediscluster.model.NodeMemoryLimit;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** The condition SmallBacklog, which exists while the operator leaves the backlog at a server's default that is too low. Pure. */
public final class BacklogCondition {

    private BacklogCondition() {}

    public static Optional<StatusCondition> of(RedisCluster cluster, Observed observed) {
        return observed.configured()
                .accepted()
                .flatMap(config -> of(
                        cluster,
                        config.live(),
                        observed.config().readings().all().values()));
    }

    /**
     * @param managed the directives that the operator sets
     * @param nodes the directives of each Redis node that answers
     */
    static Optional<StatusCondition> of(
            RedisCluster cluster, Map<String, String> managed, Collection<Map<String, String>> nodes) {
        if (cluster.getSpec().getReplicas() == 0 || managed.containsKey(ReplicationBuffers.BACKLOG)) {
            return Optional.empty();
        }
        long recommended =
                ReplicationBuffers.backlogFor(NodeMemoryLimit.of(cluster).orElse(0L));
        return nodes.stream()
                .map(node -> node.get(ReplicationBuffers.BACKLOG))
                .filter(bytes -> bytes != null && Long.parseLong(bytes) < recommended / 2)
                .findAny()
                .map(any -> SmallBacklog.SERVER_DEFAULT.with(
                        "A short disconnection makes a replica copy all data. Raise maxmemory,"
                                + " or set spec.config.repl-backlog-size to " + (recommended >> 20)
                                + "mb, which counts toward maxmemory"));
    }
}
