package io.redtier.relay.shard;

import io.redtier.relay.api.RelayStatus.LinkStatus;
import io.redtier.relay.api.RelayStatus.State;
import io.redtier.relay.source.SourceState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The progress of one link. The lag in time comes from comparing the node's acknowledged offset with earlier
 * observations of the source, so it needs no synchronized clocks. Thread-safe.
 */
final class Progress {
    private static final int MAX_OBSERVATIONS = 256;

    /** States of the source that the node has not acknowledged yet, oldest first. */
    private final Deque<SourceState> pending = new ArrayDeque<>();

    private SourceState latest;
    private SourceState held;
    private State state = State.Waiting;
    private long copied;
    private long total;
    private long startedAt;
    private long receivedAt;
    private long acknowledged = -1;

    Progress(SourceState source) {
        latest = source;
        pending.add(source);
    }

    synchronized void observed(SourceState source) {
        latest = source;
        if (pending.size() == MAX_OBSERVATIONS) {
            pending.removeLast(); // Without an observation, the lag is overstated and never understated.
        }
        pending.add(source);
        advance();
    }

    synchronized void copyStarted(long totalBytes, long nanoTime) {
        state = State.Copying;
        total = totalBytes;
        startedAt = nanoTime;
        receivedAt = nanoTime;
    }

    synchronized void received(int bytes, long nanoTime) {
        copied += bytes;
        receivedAt = nanoTime;
    }

    synchronized void copyReceived() {
        total = copied;
        if (state == State.Copying) {
            state = State.Loading;
        }
    }

    /** A node acknowledges nothing before it has loaded the snapshot. */
    synchronized void acknowledged(long offset) {
        state = State.Streaming;
        acknowledged = offset;
        advance();
    }

    private void advance() {
        while (!pending.isEmpty() && pending.peek().offset() <= acknowledged) {
            held = pending.remove();
        }
    }

    synchronized State state() {
        return state;
    }

    synchronized SourceState latest() {
        return latest;
    }

    /** Returns the newest state of the source that the node holds. */
    synchronized Optional<SourceState> held() {
        return Optional.ofNullable(held);
    }

    synchronized LinkStatus status(String node, long nanoTime) {
        long millis = TimeUnit.NANOSECONDS.toMillis((state == State.Copying ? nanoTime : receivedAt) - startedAt);
        return new LinkStatus(
                node,
                state,
                copied,
                Math.max(total, copied),
                copied * 1000 / Math.max(1, millis),
                Math.max(0, acknowledged),
                acknowledged < 0 ? -1 : Math.max(0, latest.offset() - acknowledged),
                held == null ? -1 : TimeUnit.NANOSECONDS.toMillis(nanoTime - held.nanoTime()));
    }
}
