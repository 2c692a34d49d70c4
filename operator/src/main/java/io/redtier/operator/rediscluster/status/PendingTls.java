package io.redtier.operator.rediscluster.status;

import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.tls.TlsGap;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Keeps a spec from being reported as applied while a Redis node accepts connections that it forbids. Stateless. */
public final class PendingTls {

    private PendingTls() {}

    public static Optional<StatusCondition> report(RedisCluster cluster, Observed observed) {
        return observed.config().readings().all().values().stream()
                .flatMap(directives -> TlsGap.of(cluster, directives).stream())
                .min(Comparator.naturalOrder())
                .map(gap -> ConfigurationApplied.TLS_PENDING.with("Redis still accepts " + gap.accepted()
                        + "; spec.tls takes effect when all pods and clients have had time to receive their files"));
    }

    /** Returns the report among {@code others} if {@code condition} claims that the spec is applied. */
    static StatusCondition adapt(StatusCondition condition, List<StatusCondition> others) {
        return others.stream()
                .filter(other -> isReport(other) && condition.is(ConfigurationApplied.APPLIED))
                .findFirst()
                .orElse(condition);
    }

    static boolean isReport(StatusCondition condition) {
        return condition.is(ConfigurationApplied.TLS_PENDING);
    }
}
