package io.redtier.operator.rediscluster.execution;

import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Switchover;
import io.redtier.operator.rediscluster.sharding.ShardStep.Election;
import io.redtier.operator.rediscluster.sharding.ShardStep.Handover;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Cooldown of planned failovers: another request before Redis has carried one out would start it anew and pause the
 * clients of the primary again, so that it never ends on a busy machine. Thread-safe.
 */
final class FailoverCooldown {

    /** After a failed one under Sentinel, clients are to write for longer than they had to wait. */
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(30);

    private final Clock clock;
    private final Map<String, Instant> endByPrimary = new ConcurrentHashMap<>();

    FailoverCooldown(Clock clock) {
        this.clock = clock;
    }

    /**
     * Whether {@code step} is a failover of a primary of which another one, to whomever, may still be under way or has
     * just failed.
     */
    boolean hasToWait(Step step) {
        Instant now = clock.instant();
        endByPrimary.values().removeIf(end -> !end.isAfter(now));
        return primary(step).filter(endByPrimary::containsKey).isPresent();
    }

    /** To be called when {@code step} was carried out, whatever it is. */
    void done(Step step) {
        if (step instanceof Handover handover) {
            startCooldown(handover, Duration.ofMillis(handover.patienceMillis()));
        } else if (step instanceof Election election) {
            startCooldown(election, Duration.ofMillis(election.patienceMillis()));
        }
    }

    /** To be called when {@code step} has failed, whatever it is. */
    void failed(Step step) {
        if (step instanceof Switchover) {
            startCooldown(step, AFTER_FAILURE);
        }
    }

    private void startCooldown(Step step, Duration duration) {
        primary(step).ifPresent(id -> endByPrimary.put(id, clock.instant().plus(duration)));
    }

    private static Optional<String> primary(Step step) {
        if (step instanceof Handover handover) {
            return Optional.of(handover.primary().id());
        }
        if (step instanceof Election election) {
            return Optional.of(election.primaryId());
        }
        return step instanceof Switchover switchover
                ? Optional.of(switchover.primary().uid())
                : Optional.empty();
    }
}
