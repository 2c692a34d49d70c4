package io.redtier.relay.shard;

import io.redtier.relay.api.RelayConfig;
import io.redtier.relay.api.RelayConfig.Target;
import io.redtier.relay.api.RelayStatus.Problem;
import io.redtier.relay.api.RelayStatus.Reason;
import io.redtier.relay.source.SourceState;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides whether data from the source can replace or extend a copy. Pure. */
final class CopyGuard {
    /** The length of {@code REDIS0011} and {@code VALKEY080}. */
    static final int RDB_HEADER_BYTES = 9;

    private static final Pattern RDB_HEADER = Pattern.compile("(REDIS|VALKEY)(\\d{3,4})");

    private CopyGuard() {}

    /**
     * Returns why a full resynchronization needs approval.
     *
     * @param copy null if the relay knows of no complete copy
     */
    static Optional<Problem> checkResync(int port, Memo copy, SyncRequest request, SourceState source) {
        return needsApproval(port, copy, source, ResyncRisk.of(copy, request, source));
    }

    /** Like {@link #checkResync}, for a stored memo that no node has confirmed since the relay started. */
    static Optional<Problem> checkResyncOfStored(int port, Memo copy, SyncRequest request, SourceState source) {
        return needsApproval(port, copy, source, ResyncRisk.ofStored(copy, request, source));
    }

    private static Optional<Problem> needsApproval(int port, Memo copy, SourceState source, Optional<String> found) {
        // An approval covers one state of the copy and one server process, so an old annotation approves nothing else.
        String state = copy == null ? "" : copy.history() + (copy.offset() == 0 ? "" : "@" + copy.offset());
        String approval = "resync-"
                + RelayConfig.hash(port + " " + state + " " + source.runId()).substring(0, 8);
        return found.map(risk -> new Problem(
                Reason.ResyncNeedsApproval,
                "the source may have lost data: " + risk + " ("
                        + amount(source.keys(), source.dataBytes())
                        + (copy == null || copy.keys() == 0 ? "" : "; copy: " + amount(copy.keys(), copy.bytes()))
                        + ")",
                approval));
    }

    private static String amount(long keys, long bytes) {
        return keys + " keys" + (keys == 0 || bytes == 0 ? "" : ", " + ResyncRisk.size(bytes));
    }

    /** Returns why the nodes cannot load a snapshot. A node deletes its keys before it reads the snapshot's header. */
    static Optional<Problem> checkHeader(String header, Target target) {
        Matcher found = RDB_HEADER.matcher(header);
        if (!found.matches()) {
            return Optional.of(new Problem(
                    Reason.TransferFailed,
                    "the source sent a snapshot that is not an RDB file; check that the source is Redis or Valkey",
                    null));
        }
        boolean valkey = found.group(1).equals("VALKEY");
        int version = Integer.parseInt(found.group(2));
        if (target.maxRdbVersion() == 0
                || version <= (valkey ? target.maxValkeyRdbVersion() : target.maxRdbVersion())) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                Reason.RdbVersionTooNew,
                "the source writes RDB version " + version + ", which this RedisCluster cannot load; use "
                        + (valkey ? "Valkey" : "the source's server") + " in the source's version or a later one",
                null));
    }

    /** Returns why the data does not fit. A replica ignores maxmemory, and would be killed at its memory limit. */
    static Optional<Problem> checkSize(SourceState source, Target target) {
        if (target.maxDataBytes() == 0 || source.dataBytes() <= target.maxDataBytes()) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                Reason.SourceTooLarge,
                "a shard of the source holds " + (source.dataBytes() >> 20) + "Mi, and a shard of this RedisCluster can"
                        + " hold " + (target.maxDataBytes() >> 20) + "Mi; raise spec.memory and the memory limit",
                null));
    }
}
