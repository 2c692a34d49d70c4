package io.redtier.operator.migration;

import io.redtier.crds.conditions.StatusCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of a requested promotion. Immutable.
 *
 * @param condition the condition {@code Promoted}
 * @param comparedAt when the comparison finished without a difference
 * @param pause how long neither side accepted writes, if this call paused them
 * @param retryAfter when to continue a promotion that is not complete
 */
public record CutOverProgress(
        StatusCondition condition, Optional<Instant> comparedAt, Optional<Duration> pause, Duration retryAfter) {}
