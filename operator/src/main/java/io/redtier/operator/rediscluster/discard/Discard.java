package io.redtier.operator.rediscluster.discard;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Writes that were lost when a former primary copied its successor. Writes are counted as changes of keys. Immutable.
 *
 * @param replicationId the discarded history; empty if this operator has not observed it
 * @param changes how many writes were lost at least, as far as observations show
 * @param mostChanges how many writes were lost at most; empty if the node has restarted or saved a snapshot
 * @param bytes how much of the replication stream was lost at least
 */
public record Discard(
        String pod, String replicationId, long changes, OptionalLong mostChanges, long bytes, Period period) {

    /** An observation waits this long for a Redis node that does not answer, and is timed when it ends. */
    private static final Duration OBSERVATION = Duration.ofSeconds(3);

    /**
     * The time in which the lost writes were made.
     *
     * @param start empty unless this operator has observed the successor in sync, and without a restart since
     */
    public record Period(Optional<Instant> start, Instant end) {}

    /**
     * Returns the message of the Event. A lower bound alone is left out, because it can be far below the loss.
     */
    public String message() {
        return pod + " was replaced as the primary and has copied its successor"
                + (replicationId.isEmpty()
                        ? ""
                        : " (replication ID " + replicationId.substring(0, Math.min(8, replicationId.length())) + ")")
                + (bytes > 0 ? ". Its replication stream was at least " + bytes + " bytes ahead" : "")
                + ". Repeat the lost writes from your application if you need them. " + loss();
    }

    private String loss() {
        if (mostChanges.isEmpty()) {
            return "An unknown number of writes was discarded, possibly none, made " + time();
        }
        String range = mostChanges.getAsLong() == changes ? "" : "Between " + changes + " and ";
        return range + mostChanges.getAsLong() + " writes were discarded, made " + time();
    }

    private String time() {
        Instant end = period.end().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
        return period.start()
                .map(start -> "between " + start.minus(OBSERVATION).truncatedTo(ChronoUnit.SECONDS) + " and " + end)
                .orElse("at any time before " + end);
    }
}
