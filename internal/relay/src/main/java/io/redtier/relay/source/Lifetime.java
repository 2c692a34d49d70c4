package io.redtier.relay.source;

/**
 * When a server process has started, and with which files. Times are milliseconds since the epoch on the relay's clock.
 * Immutable.
 *
 * @param seenAt    when the server was asked
 * @param startedAt accurate to about a second
 * @param loadedAof whether the server is known to have loaded an append-only file when it started
 * @param aofBytes  the current size of its append-only files
 */
public record Lifetime(long seenAt, long startedAt, boolean loadedAof, long aofBytes) {
    private static final long ACCURACY_MILLIS = 1500;

    /** Returns false if the process was certainly running at that time. */
    public boolean mayHaveStartedAfter(long time) {
        return startedAt + ACCURACY_MILLIS >= time;
    }
}
