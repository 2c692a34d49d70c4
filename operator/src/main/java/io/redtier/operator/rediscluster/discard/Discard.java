package io.redtier.operator.rediscluster.discard;

import java.util.OptionalLong;

/**
 * Writes that were lost when a former primary copied its successor. Writes are counted as changes of keys. Immutable.
 *
 * @param replicationId the discarded history; empty if this operator has not observed it
 * @param changes how many writes were lost at least, as far as observations show
 * @param mostChanges how many writes were lost at most; empty if the node has restarted or saved a snapshot
 * @param bytes how much of the replication stream was lost at least
 */
public record Discard(String pod, String replicationId, long changes, OptionalLong mostChanges, long bytes) {

    /** Returns the message of the Event. */
    public String message() {
        return pod + " was replaced as the primary and has copied its successor. " + amount()
                + (bytes > 0 ? " Its replication stream was at least " + bytes + " bytes ahead." : "")
                + " Repeat the lost writes from your application if you need them"
                + (replicationId.isEmpty()
                        ? ""
                        : " (replication ID " + replicationId.substring(0, Math.min(8, replicationId.length())) + ")");
    }

    private String amount() {
        if (mostChanges.isEmpty()) {
            return changes > 0
                    ? "At least " + changes + " writes were discarded."
                    : "Any writes that it had not replicated were discarded. Their number is unknown and may be zero.";
        }
        return mostChanges.getAsLong() == changes
                ? changes + " writes were discarded."
                : "Between " + changes + " and " + mostChanges.getAsLong() + " writes were discarded.";
    }
}
