package io.redtier.operator.migration.follow;

import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.SourceStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What the status says about the source. Immutable.
 *
 * @param promoted whether this reconciliation has promoted the RedisCluster, which outdates its plan
 * @param retryAfter when to reconcile again; empty for the usual pace
 */
public record FollowReport(
        List<StatusCondition> conditions, SourceStatus status, boolean promoted, Optional<Duration> retryAfter) {}
