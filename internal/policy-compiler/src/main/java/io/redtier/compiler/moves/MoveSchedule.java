package io.redtier.compiler.moves;

import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import java.time.Duration;
import java.time.Instant;

/**
 * The deadlines of a previous location. A location is closed first and released later, so that instances stop using it before
 * they lose the permission. Pure.
 *
 * @param minimum how long a location stays open, for instances that still have the previous document
 * @param maximum when a location is released, whatever remains in it
 * @param notice the time between closing and releasing, which is also the longest time between two checks
 */
public record MoveSchedule(Duration minimum, Duration maximum, Duration notice) {
    /** Returns whether a location without work may be closed. */
    public boolean mayClose(PreviousLocation.Move move, Instant now) {
        return hasPassed(move.startedAt(), minimum, now);
    }

    /** Returns whether a location must be closed to be released in time. */
    public boolean mustClose(PreviousLocation.Move move, Instant now) {
        return hasPassed(move.startedAt(), maximum.minus(notice.multipliedBy(3)), now);
    }

    /** Returns whether the reservation and the permission are over. */
    public boolean isReleased(PreviousLocation.Move move, Instant now) {
        return hasPassed(move.startedAt(), maximum, now)
                || (move.closedAt() != 0 && hasPassed(move.closedAt(), notice, now));
    }

    /** Returns the move without a start in the future, which an edit of the ConfigMap could use to prolong it. */
    public static PreviousLocation.Move startedBy(PreviousLocation.Move move, Instant now) {
        return new PreviousLocation.Move(
                move.lastGeneration(), Math.min(move.startedAt(), now.toEpochMilli()), move.closedAt());
    }

    private static boolean hasPassed(long sinceMillis, Duration time, Instant now) {
        return now.toEpochMilli() - sinceMillis >= time.toMillis();
    }
}
