package io.redtier.runtime.load;

import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The part of a {@link MissState} that ends the wait of each {@link Caller#bounded} after {@code maxWait}. Without a
 * {@code loadLimit}, such a caller loads alone. With one, the callers share one further load: their own loads would fill the slots
 * and the queue, and fail the calls of other keys. Not thread-safe.
 */
final class BoundedWaits {

    private final NavigableSet<Waiter> waiters = new TreeSet<>(Waiter.BY_DEADLINE);

    /** The load that callers last stopped waiting for, until it ends; or null. */
    private Object outlasting;

    void add(Waiter waiter) {
        if (waiter.caller().isBounded()) {
            waiters.add(waiter);
        }
    }

    void remove(Waiter waiter) {
        waiters.remove(waiter);
    }

    /** Returns whether a load has outlasted {@code maxWait}, so that callers now share a new load instead. */
    boolean giveUp(RunningLoad running, long now, LoadGate.Room room) {
        boolean hasRoom = room == LoadGate.Room.UNLIMITED || (room == LoadGate.Room.FREE && outlasting == null);
        if (hasRoom && !waiters.isEmpty() && hasOverdueCallerSince(running.startedAt, now)) {
            outlasting = running.load;
            return true;
        }
        return false;
    }

    private boolean hasOverdueCallerSince(long start, long now) {
        return waiters.stream()
                .takeWhile(waiter -> now - waiter.deadline() >= 0)
                .anyMatch(waiter -> !waiter.caller().beganBefore(start));
    }

    void ended(Object load) {
        if (load.equals(outlasting)) {
            outlasting = null;
        }
    }

    /** Returns the waiters that are to load alone. */
    List<Waiter> overdue(long now, LoadGate.Room room) {
        return room != LoadGate.Room.UNLIMITED || waiters.isEmpty()
                ? List.of()
                : waiters.stream()
                        .takeWhile(waiter -> now - waiter.deadline() >= 0)
                        .toList();
    }

    /** Returns the time until the next waiter is overdue, or {@link Long#MAX_VALUE}. */
    long nanosToNext(long now) {
        Waiter next = waiters.higher(new Waiter(null, Long.MAX_VALUE, now, false, false, false));
        return next == null ? Long.MAX_VALUE : next.deadline() - now;
    }
}
