package io.redtier.operator.migration;

import io.redtier.crds.conditions.ExternalRedisConditions.ExternalReady;
import io.redtier.crds.conditions.MigrationConditions.Promoted;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.operator.externalredis.ExternalNodes;
import io.redtier.operator.externalredis.Obstacle;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Takes one requested promotion through the comparison to the {@link Handover}. Its state is only in memory: after an
 * operator restart, the fence on the source shows whether a handover had begun. Not thread-safe.
 */
final class CutOver {

    /** How long the source must have had no write before the operator believes that its writers have stopped. */
    static final Duration QUIET = Duration.ofSeconds(5);

    private static final Duration COMPARISON_STEP = Duration.ofSeconds(3);
    private static final Duration SOON = Duration.ofMillis(100);
    private static final Duration RETRY = Duration.ofSeconds(2);

    /** Each further failure doubles this delay, so that retries do not keep pausing the source's clients. */
    private static final Duration FIRST_BACKOFF = Duration.ofSeconds(15);

    private static final int MOST_DOUBLINGS = 5;

    private final SourceFence fence;
    private final boolean stopWrites;
    private final Clock clock;

    private boolean mayBeFenced;
    private boolean leftFence;
    private Comparison comparison;
    private Instant comparedAt;
    private List<WriteCounts> writes = List.of();
    private Instant lastWrite = Instant.MIN;
    private String lastCommands = "";
    private int failures;
    private Instant notBefore = Instant.MIN;
    private Obstacle lastFailure;

    /** @param stopWrites whether the operator fences the source; otherwise the user has stopped the writers */
    CutOver(SourceFence fence, boolean stopWrites, Clock clock) {
        this.fence = fence;
        this.stopWrites = stopWrites;
        this.clock = clock;
        this.mayBeFenced = stopWrites;
    }

    /** Returns false if the source is known to have no fence of this cut-over. */
    boolean mayBeFenced() {
        return mayBeFenced;
    }

    boolean stopsWrites() {
        return stopWrites;
    }

    /** Does the next step, which takes a few seconds at most. */
    CutOverProgress advance(ExternalNodes external, CutOverTarget target) {
        try (SourceNodes source = SourceNodes.connect(external, stopWrites);
                Handover handover = new Handover(external, source, target, fence)) {
            try {
                return advance(source, handover);
            } catch (Obstacle | JedisException e) {
                return failed(handover, SourceErrors.of(e));
            } finally {
                mayBeFenced = stopWrites && handover.mayBeFenced();
                leftFence = mayBeFenced && (leftFence || handover.hasSeenFence());
            }
        } catch (Obstacle | JedisException e) {
            // Clients may still reach a source that the operator cannot reach.
            return waiting(leftFence ? FenceRollback.notLifted("the source") : withWayOut(SourceErrors.of(e)));
        }
    }

    private static Obstacle withWayOut(Obstacle cause) {
        return cause.reason() == ExternalReady.UNREACHABLE
                ? new Obstacle(
                        cause.reason(),
                        "if the source is gone for good, set spec.source.promote: Force. " + cause.getMessage())
                : cause;
    }

    private CutOverProgress advance(SourceNodes source, Handover handover) throws Obstacle {
        boolean resuming = stopWrites && handover.findsOwnFence();
        if (clock.instant().isBefore(notBefore)) {
            handover.rollBack();
            return waiting(lastFailure);
        }
        if (stopWrites) {
            handover.requirePermission();
        }
        List<ShardCopy> shards = handover.connect();
        if (comparedAt == null && !resuming) {
            return compare(shards);
        }
        if (!stopWrites && !isQuiet(source)) {
            return waitingForWriters();
        }
        Optional<Duration> pause = stopWrites ? handover.withFence() : handover.withoutFence(writes);
        return progress(promoted(source), pause, RETRY);
    }

    private CutOverProgress compare(List<ShardCopy> shards) throws Obstacle {
        if (comparison == null) {
            comparison = new Comparison(shards);
        }
        Optional<String> difference = comparison.advance(shards, COMPARISON_STEP);
        if (difference.isPresent()) {
            comparison = null;
            throw backOff(new Obstacle(
                    Promoted.DATA_DIFFERS,
                    difference.get() + "; the source is unchanged. If this persists, recreate the RedisCluster"));
        }
        if (comparison.isFinished()) {
            comparedAt = clock.instant();
        }
        // Returns even when finished, so that the status shows the promotion before the source is fenced.
        return progress(
                Promoted.COMPARING.with(
                        "compared " + comparison.coverage() + " with the source and found no difference"),
                Optional.empty(),
                SOON);
    }

    private boolean isQuiet(SourceNodes source) {
        List<WriteCounts> now = source.primaries().stream()
                .map(primary -> WriteCounts.read(primary, true))
                .toList();
        if (!WriteCounts.format(now).equals(WriteCounts.format(writes))) {
            TreeSet<String> commands = new TreeSet<>();
            for (int i = 0; i < Math.min(now.size(), writes.size()); i++) {
                now.get(i).since(writes.get(i)).forEach(commands::add);
            }
            lastCommands = String.join(", ", commands.stream().limit(4).toList());
            lastWrite = clock.instant();
            writes = now;
        }
        return !clock.instant().isBefore(lastWrite.plus(QUIET));
    }

    private CutOverProgress waitingForWriters() {
        if (lastCommands.isEmpty()) {
            return waiting(new Obstacle(
                    Promoted.CHECKING_FOR_WRITES,
                    "checking that the source receives no write for " + QUIET.toSeconds() + " s"));
        }
        return waiting(new Obstacle(
                Promoted.SOURCE_STILL_WRITTEN,
                "the source still receives writes (" + lastCommands + "); stop all writers. The promotion continues"
                        + " after " + QUIET.toSeconds() + " s without a write"));
    }

    private StatusCondition promoted(SourceNodes source) {
        List<String> parts = new ArrayList<>();
        parts.add("promoted with every write of the source"
                + (comparison == null ? "" : ", after comparing " + comparison.coverage()));
        parts.add(stopWrites ? "the source rejects writes" : "the source is not fenced, so keep its writers stopped");
        if (!source.unreachable().isEmpty()) {
            parts.add("its replica " + source.unreachable().get(0) + " is unreachable and was not fenced");
        }
        return Promoted.CUT_OVER_COMPLETE.with(String.join("; ", parts));
    }

    private CutOverProgress failed(Handover handover, Obstacle cause) {
        if (handover.isPastReturn()) {
            return waiting(cause);
        }
        if (handover.hasPausedWrites()) {
            backOff(cause);
        }
        try {
            handover.rollBack();
            return waiting(cause);
        } catch (Obstacle e) {
            return waiting(e);
        }
    }

    private Obstacle backOff(Obstacle cause) {
        notBefore = clock.instant().plus(FIRST_BACKOFF.multipliedBy(1L << Math.min(failures++, MOST_DOUBLINGS)));
        lastFailure = cause;
        return cause;
    }

    private CutOverProgress waiting(Obstacle cause) {
        return progress(Promoted.TYPE.because(cause.reason(), cause.getMessage()), Optional.empty(), RETRY);
    }

    private CutOverProgress progress(StatusCondition condition, Optional<Duration> pause, Duration retryAfter) {
        return new CutOverProgress(condition, Optional.ofNullable(comparedAt), pause, retryAfter);
    }
}
