package io.redtier.relay.shard;

import io.redtier.relay.api.RelayConfig;
import io.redtier.relay.source.SourceState;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the guard knows about a complete copy. The operator stores it for the relay's next start. Immutable.
 *
 * @param process  a digest of the run ID of the server that was copied
 * @param history  a digest of the copy's replication ID
 * @param keys     how many keys the copy has
 * @param withheld whether the guard has withheld a resynchronization since the copy was last up to date
 */
record Memo(String process, String history, long keys, boolean withheld) {
    private static final Pattern FORMAT =
            Pattern.compile("process=(\\w+),history=(\\w+),keys=(\\d{1,18}),withheld=(true|false)(,.*)?");

    /** Returns the memo of a copy that holds a state of the source. */
    static Memo of(SourceState held, String replicationId) {
        return new Memo(digest(held.runId()), digest(replicationId), held.keys(), false);
    }

    static Optional<Memo> parse(String text) {
        return Optional.ofNullable(text)
                .map(FORMAT::matcher)
                .filter(Matcher::matches)
                .map(found -> new Memo(
                        found.group(1),
                        found.group(2),
                        Long.parseLong(found.group(3)),
                        Boolean.parseBoolean(found.group(4))));
    }

    String format() {
        return "process=" + process + ",history=" + history + ",keys=" + keys + ",withheld=" + withheld;
    }

    Memo asWithheld() {
        return new Memo(process, history, keys, true);
    }

    /** Returns whether a server is the one that was copied, or has inherited its data. */
    boolean isContinuedBy(SourceState source) {
        return process.equals(digest(source.runId()))
                || history.equals(digest(source.replicationId()))
                || history.equals(digest(source.previousId()));
    }

    /** Returns whether this memo differs enough from a stored one to be worth a write to the API server. */
    boolean supersedes(Memo stored) {
        return !equals(new Memo(stored.process, stored.history, keys, stored.withheld))
                || Math.abs(keys - stored.keys) > stored.keys / 4;
    }

    private static String digest(String id) {
        return RelayConfig.hash(id).substring(0, 12);
    }
}
