package io.redtier.sidecar.delivery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Decides when deliveries to one app time out. The sidecar cannot see when the app starts a job, and an app may run one job at a
 * time. The time that a delivery may spend behind other deliveries therefore does not count. Thread-safe.
 *
 * <ul>
 *   <li>A delivery does not time out while an earlier one, of any queue, is in progress. The earlier one loses that
 *       effect once the app has served a later delivery alongside it, which shows that it blocks no others.
 *   <li>The app may start two deliveries in either order if both were waiting, or were sent within a second. The later
 *       one then also keeps the earlier one from timing out.
 *   <li>A timeout restarts whenever an earlier delivery ends, and a few times when a later one overtakes it.
 *   <li>A job that has reported progress is not waiting, so only further progress restarts its timeout.
 * </ul>
 */
final class DeliveryTimeouts {
    /** With the default of five workers, each delivery gets its turn. A hung app fails a delivery after five timeouts. */
    private static final int MAX_TIMEOUTS_AHEAD = 4;
    /** An event loop serves its connections in rounds, so each other connection can overtake a delivery a few times. */
    private static final int ROUNDS = 3;
    /** An app may start deliveries in any order if they wait together, or arrive within this time. */
    private static final long REORDERING_NANOS = Duration.ofSeconds(1).toNanos();

    private final LongSupplier nanos;
    /** In the order in which they were sent. */
    private final List<Timer> inFlight = new ArrayList<>();

    DeliveryTimeouts(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** The timeout of one delivery. Guarded by its {@link DeliveryTimeouts}. */
    static final class Timer {
        private final long timeout;
        /** Before the connection was opened. */
        private final long created;

        private long since;
        /** When the app last became free to start this delivery. */
        private long turn;
        /** The app has reported progress, so the job does not wait. */
        private boolean started;
        /** The app has served another delivery alongside, so this one does not keep others waiting. */
        private boolean overtaken;

        private int overtakings;
        private int mostOthers;
        private int timeoutsAhead;

        private Timer(Duration timeout, long since) {
            this.timeout = timeout.toNanos();
            this.created = since;
            this.since = since;
        }

        private boolean mayHaveStartedBefore(Timer earlier) {
            return created - earlier.turn < REORDERING_NANOS;
        }
    }

    Timer create(Duration timeout) {
        return new Timer(timeout, nanos.getAsLong());
    }

    /** Notes that a delivery is being sent, for the first or the second time. */
    synchronized void sent(Timer timer) {
        inFlight.remove(timer);
        inFlight.add(timer);
        timer.since = nanos.getAsLong();
        timer.turn = timer.since;
        inFlight.forEach(each -> each.mostOthers = Math.max(each.mostOthers, inFlight.size() - 1));
    }

    synchronized void progressed(Timer timer) {
        timer.overtaken &= timer.started;
        timer.started = true;
        timer.since = nanos.getAsLong();
        overtake(inFlight.indexOf(timer));
    }

    /** Notes that the app has responded, or has closed the connection. */
    synchronized void ended(Timer timer, boolean responded) {
        int index = inFlight.indexOf(timer);
        if (index < 0) {
            return;
        }
        if (responded) {
            overtake(index);
        }
        inFlight.remove(index);
        for (Timer later : inFlight.subList(index, inFlight.size())) {
            later.timeoutsAhead = 0;
            restart(later);
        }
    }

    private void overtake(int index) {
        for (Timer earlier : inFlight.subList(0, Math.max(0, index))) {
            earlier.overtaken |= !inFlight.get(index).mayHaveStartedBefore(earlier);
            if (earlier.overtakings < ROUNDS * earlier.mostOthers) {
                earlier.overtakings++;
                restart(earlier);
            }
        }
    }

    private void restart(Timer timer) {
        if (!timer.started) {
            timer.since = nanos.getAsLong();
            timer.turn = timer.since;
        }
    }

    /** Returns the time until a delivery can time out at the earliest; zero or less if that time has passed. */
    synchronized Duration left(Timer timer) {
        return Duration.ofNanos(timer.since + timer.timeout - nanos.getAsLong());
    }

    /** Returns whether a delivery has timed out. One that is not sent yet cannot; the connect timeout bounds that time. */
    synchronized boolean isOverdue(Timer timer) {
        if (!hasElapsed(timer)) {
            return false;
        }
        int index = inFlight.indexOf(timer);
        return index >= 0 && !mayWait(timer, index);
    }

    /** Ends a delivery if it has timed out, and returns whether it has. */
    synchronized boolean expire(Timer timer) {
        if (!isOverdue(timer)) {
            return false;
        }
        int index = inFlight.indexOf(timer);
        inFlight.remove(index);
        for (Timer later : inFlight.subList(index, inFlight.size())) {
            later.timeoutsAhead++;
            if (later.timeoutsAhead <= MAX_TIMEOUTS_AHEAD) {
                restart(later);
            }
        }
        return true;
    }

    private boolean hasElapsed(Timer timer) {
        return nanos.getAsLong() - timer.since >= timer.timeout;
    }

    private boolean mayWait(Timer timer, int index) {
        if (timer.started || timer.timeoutsAhead > MAX_TIMEOUTS_AHEAD) {
            return false;
        }
        if (inFlight.subList(0, index).stream().anyMatch(earlier -> !earlier.overtaken)) {
            return true;
        }
        // A later delivery counts only within its own timeout, so that two deliveries cannot wait for each other.
        return !timer.overtaken
                && inFlight.subList(index + 1, inFlight.size()).stream()
                        .anyMatch(later -> !later.overtaken && later.mayHaveStartedBefore(timer) && !hasElapsed(later));
    }

    synchronized boolean isIdle() {
        return inFlight.isEmpty();
    }
}
