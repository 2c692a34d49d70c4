package io.redtier.operator.rediscluster.execution;

import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.redis.steps.MigrationRefusedException;
import io.redtier.operator.rediscluster.sharding.ShardsView.BlockedSlots;
import io.redtier.operator.rediscluster.sharding.Slots;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Slot migrations that were refused lately, by UID of the RedisCluster. Their slots and targets are left alone for a
 * while, so that everything else continues. Losing this costs one more try. Thread-safe.
 */
final class BlockedMigrations {

    static final Duration PAUSE = Duration.ofMinutes(1);

    /** How long after the pause it is still reported: the result of the next try shows by then. */
    static final Duration AFTERMATH = Duration.ofSeconds(30);

    /** Each further reversal doubles the pause up to this limit, so that keys do not keep moving forth and back. */
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    private static final Duration REVERSAL_REMEMBERED = Duration.ofHours(6);

    private record Reversal(Instant at, Duration pause) {}

    private final Slot<Reversal> reversals;
    private final Clock clock;
    private final Slot<List<Blocked>> byCluster;

    private record Blocked(Slots slots, Set<String> targets, String reason, Instant until) {

        boolean isAboutTheSameAs(Blocked other) {
            return slots.intersects(other.slots) || !Collections.disjoint(targets, other.targets);
        }
    }

    BlockedMigrations(ClusterMemory memory, Clock clock) {
        this.byCluster = memory.slot();
        this.reversals = memory.slot();
        this.clock = clock;
    }

    void block(String clusterUid, MigrationRefusedException refusal) {
        Duration pause = refusal.isReversed() ? pauseAfterReversal(clusterUid) : PAUSE;
        Blocked blocked = new Blocked(
                refusal.slots(),
                refusal.targets(),
                refusal.getMessage(),
                clock.instant().plus(pause));
        byCluster.merge(clusterUid, List.of(blocked), (before, one) -> Stream.concat(
                        before.stream().filter(other -> !other.isAboutTheSameAs(blocked)), one.stream())
                .toList());
    }

    private Duration pauseAfterReversal(String clusterUid) {
        Reversal first = new Reversal(clock.instant(), PAUSE);
        reversals.merge(
                clusterUid,
                first,
                (last, next) -> last.at().plus(REVERSAL_REMEMBERED).isBefore(next.at())
                        ? next
                        : new Reversal(
                                next.at(), Collections.min(List.of(last.pause().multipliedBy(2), LONGEST_PAUSE))));
        return reversals.getOrDefault(clusterUid, first).pause();
    }

    BlockedSlots of(String clusterUid) {
        Instant now = clock.instant();
        List<Blocked> blocked = byCluster.getOrDefault(clusterUid, List.of()).stream()
                .filter(one -> one.until().plus(AFTERMATH).isAfter(now))
                .toList();
        List<Blocked> paused =
                blocked.stream().filter(one -> one.until().isAfter(now)).toList();
        return new BlockedSlots(
                paused.stream().map(Blocked::slots).reduce(Slots.NONE, Slots::and),
                paused.stream().flatMap(one -> one.targets().stream()).collect(Collectors.toSet()),
                blocked.stream().map(Blocked::reason).toList());
    }
}
