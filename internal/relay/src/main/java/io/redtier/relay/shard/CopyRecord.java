package io.redtier.relay.shard;

import io.redtier.relay.api.RelayConfig.Target;
import io.redtier.relay.api.RelayStatus.Problem;
import io.redtier.relay.api.RelayStatus.Reason;
import io.redtier.relay.source.ProblemException;
import io.redtier.relay.source.SourceState;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Remembers a shard's copy and its failed transfers, and admits full resynchronizations. Thread-safe. */
final class CopyRecord {
    private static final int MAX_DELAY_EXPONENT = 6;

    static final Problem TRANSFER_FAILED = new Problem(
            Reason.TransferFailed,
            "the snapshot transfer broke off and is retried; check the logs of both servers, and raise the source's"
                    + " client-output-buffer-limit for replicas",
            null);

    private Memo memo;
    private Memo published;
    private SourceState held;
    private String headerProcess;
    private String header;
    private int failures;
    private long retryAt;

    /** Uses a stored memo, unless this process already knows the copy. */
    synchronized void restore(String stored) {
        if (memo == null) {
            Memo.parse(stored).ifPresent(this::remember);
        }
    }

    /** Records that a node holds a state of the source. */
    synchronized void confirm(SourceState state, String replicationId) {
        if (held == null || state.nanoTime() - held.nanoTime() > 0) {
            held = state;
            remember(Memo.of(state, replicationId));
        }
    }

    /** Records that a node is loading the first snapshot. It will have a complete copy even if the source is lost now. */
    synchronized void expect(SourceState state, String replicationId) {
        if (memo == null) {
            remember(Memo.of(state, replicationId));
        }
    }

    private void remember(Memo next) {
        memo = next;
        if (published == null || next.supersedes(published)) {
            published = next;
        }
    }

    /** Throws if the source must not be asked for a snapshot. Each snapshot costs the source a fork. */
    synchronized void admitResync(Settings settings, SyncRequest request, SourceState source) throws ProblemException {
        int port = settings.shard().port();
        Optional<Problem> danger = (memo != null && held == null
                        ? CopyGuard.checkResyncOfStored(port, memo, request, source)
                        : CopyGuard.checkResync(port, memo, request, source))
                .filter(problem -> !settings.config().approved().contains(problem.approval()));
        if (danger.isPresent()) {
            if (memo != null) {
                remember(memo.withheldFrom(source));
            }
            throw new ProblemException(danger.get());
        }
        if (source.runId().equals(headerProcess)) {
            requireLoadable(settings.config().target());
        }
        if (failures > 0 && System.nanoTime() - retryAt < 0) {
            throw new ProblemException(TRANSFER_FAILED);
        }
    }

    /** Throws if the nodes cannot load a snapshot with this header. */
    synchronized void admitHeader(String text, SourceState source, Target target) throws ProblemException {
        headerProcess = source.runId();
        header = text;
        requireLoadable(target);
    }

    private void requireLoadable(Target target) throws ProblemException {
        Optional<Problem> problem = CopyGuard.checkHeader(header, target);
        if (problem.isPresent()) {
            throw new ProblemException(problem.get());
        }
    }

    /** Delays the next snapshot, by 2 seconds at first and by about a minute at most. */
    synchronized void transferFailed() {
        long now = System.nanoTime();
        boolean recent = failures > 0 && now - retryAt < TimeUnit.HOURS.toNanos(1);
        failures = recent ? Math.min(failures + 1, MAX_DELAY_EXPONENT) : 1;
        retryAt = now + TimeUnit.SECONDS.toNanos(1L << failures);
    }

    synchronized Optional<String> memo() {
        return Optional.ofNullable(published).map(Memo::format);
    }

    synchronized long lagMillis() {
        return held == null ? -1 : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - held.nanoTime());
    }
}
