package io.redtier.runtime.writebehind;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the position of a flusher in a partition, and the failed changes before it. They are skipped, so that they
 * block no others, and retried later. Used by one thread.
 */
final class SkippedChanges {
    /** Most failed changes to remember; changes behind them have to wait. */
    private static final int MOST = 10_000;
    /** Reads after which failed changes are retried even if more changes follow. */
    private static final int LONGEST_WAY = 10;

    private static final Duration LONGEST_BACKOFF = Duration.ofSeconds(30);
    /**
     * Pause before other changes are tried while nothing can be written: the changes may be the reason, not the origin.
     */
    private static final Duration LONGEST_PROBE = Duration.ofSeconds(5);

    private static final int MOST_DOUBLINGS = 10;
    private static final String FIRST = "";

    /** The failure of a key's change. */
    private record Failure(Set<String> ids, long written, boolean alone) {}

    private final Map<String, Failure> failures = new HashMap<>();
    private String position = FIRST;
    private long token;
    private long retryAt;
    private int reads;
    private boolean atEnd;
    private int outages;
    private boolean metUnreadable;
    private boolean reachedEnd;
    /** Unreadable changes before the position. They are only counted, so that any number of them can be skipped. */
    private int unreadable;

    /**
     * The change after which to continue.
     *
     * @param now by {@link System#nanoTime}
     */
    String position(long now) {
        boolean due = now - retryAt >= 0 && (atEnd || reads >= LONGEST_WAY);
        if (failures.isEmpty() ? unreadable == 0 : failures.size() >= MOST || due) {
            position = FIRST;
            unreadable = 0;
            reads = 0;
        }
        return position;
    }

    int size() {
        return failures.size();
    }

    /** Returns about how many changes are before the position. */
    int skipped() {
        return failures.size() + unreadable;
    }

    /** Fencing token of the last read; 0: another flusher had the partition. */
    long token() {
        return token;
    }

    /** Records a read; returns true if the partition was acquired anew, so that it must start over. */
    boolean took(Partition.Taken taken) {
        boolean anew = taken.token() != token;
        if (anew) {
            failures.clear();
            metUnreadable = false;
            reachedEnd = false;
            unreadable = 0;
            outages = 0;
            reads = 0;
        }
        token = taken.token();
        atEnd = taken.entries().isEmpty() && !taken.more();
        reachedEnd |= !taken.more();
        reads++;
        return anew;
    }

    /** All changes of a key that end together: those read now, and older ones that failed. */
    Partition.Ended ended(String key, List<String> ids) {
        Failure before = failures.get(key);
        if (before == null) {
            return new Partition.Ended(key, ids);
        }
        Collection<String> all = new ArrayList<>(before.ids());
        all.removeAll(ids);
        all.addAll(ids);
        return new Partition.Ended(key, all);
    }

    /** Whether a change of the key has failed alone. */
    boolean wasAlone(String key) {
        Failure before = failures.get(key);
        return before != null && before.alone();
    }

    /** Whether another change was written since this one failed, so that the origin is not the reason. */
    boolean isSingledOut(String key, long written) {
        Failure before = failures.get(key);
        return before != null && before.alone() && written > before.written();
    }

    /**
     * Records that a change failed alone and is still pending.
     *
     * @param written successful writes so far
     */
    void failed(Partition.Ended change, long written) {
        failures.put(change.key(), new Failure(new LinkedHashSet<>(change.ids()), written, true));
    }

    /** Records that a change failed only together with others. */
    void leave(Partition.Ended change) {
        Failure before = failures.get(change.key());
        Set<String> ids = new LinkedHashSet<>(change.ids());
        failures.put(
                change.key(),
                before == null ? new Failure(ids, 0, false) : new Failure(ids, before.written(), before.alone()));
    }

    /**
     * Records that this instance cannot read a change.
     *
     * @param remembered whether the change is in a previous location, where a newer change elsewhere must find it
     */
    void unreadable(Partition.Ended change, boolean remembered) {
        if (remembered || change.ids().size() > 1) {
            leave(change);
        } else {
            unreadable++;
        }
        metUnreadable = true;
    }

    /** Returns whether a read has reached the last change since the partition was acquired. */
    boolean reachedEnd() {
        return reachedEnd;
    }

    /** Returns whether an unreadable change was skipped since the partition was acquired. */
    boolean metUnreadable() {
        return metUnreadable;
    }

    /** Records that a change was written, or became a dead letter. */
    void remove(String key) {
        failures.remove(key);
    }

    /** Continues after the last read, some of which failed while others succeeded; returns the pause. */
    Duration goOn(String last, Duration interval) {
        outages = 0;
        return goOn(last, interval, Duration.ZERO);
    }

    /** As above, if nothing could be written. */
    Duration goOnInDoubt(String last) {
        Duration backoff = Duration.ofSeconds(1L << Math.min(outages, MOST_DOUBLINGS));
        outages++;
        return goOn(last, shorter(backoff, LONGEST_BACKOFF), shorter(backoff, LONGEST_PROBE));
    }

    private Duration goOn(String last, Duration retry, Duration pause) {
        position = last;
        reads = 0;
        retryAt = System.nanoTime() + retry.toNanos();
        return failures.size() < MOST ? pause : retry;
    }

    /** Records that everything read was written. */
    void wrote() {
        outages = 0;
    }

    /** Consecutive reads of which nothing could be written. */
    int outages() {
        return outages;
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
