package io.redtier.relay.shard;

import io.redtier.relay.source.SourceState;
import java.util.Optional;

/**
 * Decides whether a full resynchronization may destroy data that only the copy has. The source must show that it
 * continues the copy's data, so missing evidence counts as a risk. Pure.
 */
final class ResyncRisk {
    /** The memory that a server reports for its data includes buffers of about this size. */
    static final long NOISE_BYTES = 256 << 10;

    /** It also includes statistics for each command that clients have used, which a restart frees. */
    private static final long STATISTICS_BYTES = 4 << 20;

    /** An asynchronous failover may lose this much of the replication stream, or a tenth of the data if that is more. */
    private static final long FAILOVER_BYTES = 64 << 10;

    /** Room for the pings that an idle source replicates. */
    private static final long IDLE_BYTES = 64;

    private static final String UNRELATED = "unrelated history";
    private static final String SMALLER = "much less data";

    private ResyncRisk() {}

    /**
     * Returns why the source may lack data of the copy.
     *
     * @param copy null if the relay knows of no complete copy
     */
    static Optional<String> of(Memo copy, SyncRequest request, SourceState source) {
        if (copy == null) {
            return ofUnknownCopy(request, source);
        }
        if (isEmpty(copy, request)) {
            return Optional.empty();
        }
        Optional<String> risk = ofHistory(copy, request, source);
        // Clients refill a server that has lost its data, which must not release the guard.
        return risk.or(
                () -> Optional.of(SMALLER).filter(any -> hasShrunk(copy, source) || copy.wasWithheldFrom(source)));
    }

    /** A copy can be filled while no operator stores its memo, and a node that has restarted may have no offset. */
    static Optional<String> ofStored(Memo copy, SyncRequest request, SourceState source) {
        return of(copy, request, source)
                .or(() -> ofHistory(copy, request, source).filter(any -> !copy.hasHistory(request.replicationId())));
    }

    /** Writes that arrived after the memo show in the node's offset, unless the node has another history by now. */
    private static boolean isEmpty(Memo copy, SyncRequest request) {
        boolean otherHistory = request.offset() > 1 && !copy.hasHistory(request.replicationId());
        return copy.keys() == 0
                && !copy.functions()
                && !otherHistory
                && copyOffset(copy, request) - copy.offset() <= IDLE_BYTES;
    }

    private static Optional<String> ofHistory(Memo copy, SyncRequest request, SourceState source) {
        if (copy.hasHistory(source.replicationId()) || request.replicationId().equals(source.replicationId())) {
            return Optional.empty();
        }
        if (copy.hasHistory(source.previousId())) {
            return ofFork(copy, request, source);
        }
        // A server without replicas frees its backlog after a while, and then changes its ID and forgets the old one.
        boolean continued = copy.isOfProcess(source) ? !source.hasPreviousId() : hasReloaded(copy, source);
        return continued ? Optional.empty() : Optional.of(UNRELATED);
    }

    /** The source was a replica of the copied server, or has loaded a snapshot of it. */
    private static Optional<String> ofFork(Memo copy, SyncRequest request, SourceState source) {
        long lost = copyOffset(copy, request) + 1 - source.previousUntil();
        if (source.lifetime().mayHaveStartedAfter(copy.seenAt())) {
            return lost <= 0 && copy.hasHistory(request.replicationId())
                    ? Optional.empty()
                    : Optional.of("restart from a snapshot");
        }
        return lost <= Math.max(FAILOVER_BYTES, copy.bytes() / 10)
                ? Optional.empty()
                : Optional.of("failover dropped " + size(lost) + " of writes");
    }

    /** A node that has restarted may not know its offset. The result is then a lower bound. */
    private static long copyOffset(Memo copy, SyncRequest request) {
        return Math.max(copy.offset(), copy.hasHistory(request.replicationId()) ? request.offset() - 1 : 0);
    }

    /** An append-only file has no replication history, so its size and the amount of data must identify it. */
    private static boolean hasReloaded(Memo copy, SourceState source) {
        return !copy.withheld()
                && source.lifetime().mayHaveStartedAfter(copy.seenAt())
                && source.lifetime().loadedAof()
                && copy.aofBytes() > 0
                && source.lifetime().aofBytes() >= copy.aofBytes()
                && Math.abs(source.dataBytes() - copy.bytes()) <= copy.bytes() / 4 + STATISTICS_BYTES
                && Math.abs(source.keys() - copy.keys()) <= copy.keys() / 4 + 1;
    }

    /** Clients have deleted nine tenths of the data. A few large keys can hold all of it. */
    private static boolean hasShrunk(Memo copy, SourceState source) {
        return source.keys() * 10 < copy.keys()
                || ((source.dataBytes() - NOISE_BYTES) * 10 < copy.bytes()
                        && copy.bytes() - source.dataBytes() > 4 * NOISE_BYTES);
    }

    /** The relay can restart before the operator has stored a memo. Then only the node's offset shows a copy. */
    private static Optional<String> ofUnknownCopy(SyncRequest request, SourceState source) {
        if (request.offset() <= 1) {
            return Optional.empty();
        }
        boolean continued = request.replicationId().equals(source.replicationId())
                || (request.replicationId().equals(source.previousId()) && request.offset() <= source.previousUntil());
        return continued ? Optional.of(SMALLER).filter(any -> source.keys() == 0) : Optional.of(UNRELATED);
    }

    static String size(long bytes) {
        return bytes < 10 << 20 ? (bytes >> 10) + "Ki" : (bytes >> 20) + "Mi";
    }
}
