package io.redtier.relay.shard;

import io.redtier.relay.api.RelayConfig;
import io.redtier.relay.source.SourceState;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the guard knows about a complete copy. The operator stores it for the relay's next start. The copy can be newer
 * than its memo. Version 0.3.0 wrote only the first four values; the numbers after them are then 0. Immutable.
 *
 * @param process  a digest of the run ID of the server that was copied
 * @param history  a digest of the copy's replication ID
 * @param keys     how many keys the copy has
 * @param withheld whether the guard has withheld a resynchronization since the copy was last up to date
 * @param suspect  a digest of the run ID of the server from which it was last withheld, or empty
 * @param bytes    how much memory the data took on the source
 * @param offset   the replication offset of the source
 * @param aofBytes the size of the source's append-only files
 * @param seenAt   when the source was in this state, in milliseconds since the epoch on the relay's clock
 * @param functions whether the copy has functions
 */
record Memo(
        String process,
        String history,
        long keys,
        boolean withheld,
        String suspect,
        long bytes,
        long offset,
        long aofBytes,
        long seenAt,
        boolean functions) {
    private static final Pattern FORMAT =
            Pattern.compile("process=(\\w+),history=(\\w+),keys=(\\d{1,18}),withheld=(true|false)"
                    + "(?:,suspect=(\\w*),bytes=(\\d{1,18}),offset=(\\d{1,18}),aof=(\\d{1,18}),seen=(\\d{1,18}))?"
                    + "(,functions=true)?(,.*)?");

    /** Returns the memo of a copy that holds a state of the source. */
    static Memo of(SourceState held, String replicationId) {
        return new Memo(
                digest(held.runId()),
                digest(replicationId),
                held.keys(),
                false,
                "",
                held.dataBytes(),
                held.offset(),
                held.lifetime().aofBytes(),
                held.lifetime().seenAt(),
                held.functions());
    }

    static Optional<Memo> parse(String text) {
        return Optional.ofNullable(text)
                .map(FORMAT::matcher)
                .filter(Matcher::matches)
                .map(found -> new Memo(
                        found.group(1),
                        found.group(2),
                        Long.parseLong(found.group(3)),
                        Boolean.parseBoolean(found.group(4)),
                        found.group(5) == null ? "" : found.group(5),
                        number(found.group(6)),
                        number(found.group(7)),
                        number(found.group(8)),
                        number(found.group(9)),
                        found.group(10) != null));
    }

    private static long number(String digits) {
        return digits == null ? 0 : Long.parseLong(digits);
    }

    String format() {
        return "process=" + process + ",history=" + history + ",keys=" + keys + ",withheld=" + withheld + ",suspect="
                + suspect + ",bytes=" + bytes + ",offset=" + offset + ",aof=" + aofBytes + ",seen=" + seenAt
                + (functions ? ",functions=true" : "");
    }

    Memo withheldFrom(SourceState source) {
        return new Memo(
                process, history, keys, true, digest(source.runId()), bytes, offset, aofBytes, seenAt, functions);
    }

    boolean wasWithheldFrom(SourceState source) {
        return suspect.equals(digest(source.runId()));
    }

    boolean isOfProcess(SourceState source) {
        return process.equals(digest(source.runId()));
    }

    boolean hasHistory(String replicationId) {
        return history.equals(digest(replicationId));
    }

    /** Returns whether this memo differs enough from a stored one to be worth a write to the API server. */
    boolean supersedes(Memo stored) {
        return !process.equals(stored.process)
                || !history.equals(stored.history)
                || withheld != stored.withheld
                || functions != stored.functions
                || !suspect.equals(stored.suspect)
                || (seenAt == 0) != (stored.seenAt == 0)
                || Math.abs(keys - stored.keys) > stored.keys / 4
                || differs(bytes, stored.bytes)
                || differs(aofBytes, stored.aofBytes);
    }

    private static boolean differs(long bytes, long stored) {
        return Math.abs(bytes - stored) > stored / 4 + ResyncRisk.NOISE_BYTES;
    }

    private static String digest(String id) {
        return RelayConfig.hash(id).substring(0, 12);
    }
}
