package io.redtier.operator.rediscluster.redis;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.rediscluster.config.MinReplicas;
import io.redtier.operator.rediscluster.config.RedisConf;
import io.redtier.operator.rediscluster.plan.NodeIssue;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import java.util.Optional;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Response;

/** Detects a primary that answers writes with NOREPLICAS. PING succeeds on such a primary, so it stays ready. */
final class ReplicaRequirement {

    private static final String DIRECTIVE = RedisConf.REPLICAS_TO_WRITE;

    /** INFO has this field only while the requirement is in effect, and does not report the required number. */
    private static final String GOOD_REPLICAS = "min_slaves_good_slaves";

    private ReplicaRequirement() {}

    /** Returns the issue if the requirement is not met. Costs a round trip only on a primary with a requirement. */
    static Optional<NodeIssue> check(Info info, Pipeline pipeline) {
        if (info.text(GOOD_REPLICAS).isEmpty()
                || info.isLoading()
                || info.data().role() != Role.PRIMARY) {
            return Optional.empty();
        }
        Response<Object> reply = pipeline.sendCommand(Command.CONFIG, "GET", DIRECTIVE);
        pipeline.sync();
        MinReplicas settings = MinReplicas.of(ObservedNodeConfig.directives(reply.get()));
        long required = settings.toWrite();
        long good = info.number(GOOD_REPLICAS);
        if (settings.isIsolationFence()) {
            return Optional.of(new NodeIssue(
                    Degraded.TOO_FEW_REPLICAS,
                    "rejects writes (NOREPLICAS) because it was isolated from its replicas and from most sentinels, which"
                            + " may have promoted another primary. Do not lower " + DIRECTIVE
                            + ". Restore the network or"
                            + " the sentinels; writes resume when the primary is confirmed"));
        }
        if (settings.isMigrationFence()) {
            return Optional.of(new NodeIssue(
                    Degraded.TOO_FEW_REPLICAS,
                    "rejects writes (NOREPLICAS) because a migration has fenced it to promote a copy. Point the clients"
                            + " to the promoted RedisCluster. Do not lower " + DIRECTIVE
                            + ", because later writes do not reach the copy; to undo the migration, see"
                            + " docs/migrate.md#the-way-back"));
        }
        return good >= required
                ? Optional.empty()
                : Optional.of(new NodeIssue(
                        Degraded.TOO_FEW_REPLICAS,
                        "rejects writes (NOREPLICAS): " + DIRECTIVE + " is " + required + ", and " + good
                                + " replicas are connected. Restore the replicas, or lower the directive if"
                                + " spec.config sets it"));
    }
}
