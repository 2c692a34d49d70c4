package io.redtier.sidecar.proxy;

import java.util.concurrent.TimeUnit;

/**
 * Decides how many HTTP/2 connections an event loop serves. The {@link ConnectionQueue} cannot do that, because a few connections
 * bring any number of requests. Rejecting single requests would cost almost as much CPU as serving them from the cache.
 *
 * <p>Time is divided into rounds. A round ends with a timer, which is late if the event loop is busy. An overload begins when
 * rounds are slow and a large share of the requests is lost, so clients that wait cause none. Times are those of
 * {@link System#nanoTime}. Not thread-safe.
 */
final class Http2Overload {
    /** The length of a round on an idle event loop. */
    static final long ROUND = TimeUnit.MILLISECONDS.toNanos(100);
    /** Longer than a round that waits for the next period of a CPU quota. */
    private static final long FAST_ROUND = TimeUnit.MILLISECONDS.toNanos(250);
    /** A request needs two to four rounds. */
    private static final long SLOW_ROUND = TimeUnit.MILLISECONDS.toNanos(500);
    /** A new connection is admitted at least this often, so that busy connections cannot keep all new ones out. */
    private static final long ADMISSION_INTERVAL = TimeUnit.SECONDS.toNanos(2);
    /** An overload ends when no connection has been left waiting for this time. */
    private static final long RECOVERY = TimeUnit.SECONDS.toNanos(5);
    /** Fewer lost requests in two rounds are no evidence of an overload. */
    private static final int MIN_LOSSES = 16;
    /** Of the requests that were open in two rounds. Some clients leave under any load. */
    private static final double MIN_LOST_SHARE = 0.25;

    private long roundStart;
    private boolean previousWasSlow;
    private int open;
    private int ended;
    private int previousEnded;
    private int losses;
    private int previousLosses;
    private boolean overloaded;
    private long lastPressure;
    private long lastAdmission;
    private int batch;

    /** Starts the first round after an idle time. */
    void start(long now) {
        roundStart = now;
        losses = 0;
        previousLosses = 0;
        ended = 0;
        previousEnded = 0;
    }

    void requestStarted() {
        open++;
    }

    /** Notes the end of any request, also of a lost one. */
    void requestEnded() {
        open--;
        ended++;
    }

    /** Notes that a client has left before its response began, or that a request was rejected for lack of room. */
    void requestLost() {
        losses++;
    }

    /** Whether new connections must wait. One slow round can be a pause of the process, and losses alone a slow app. */
    boolean isOverloaded(long now) {
        if (!overloaded && previousWasSlow && isSlow(now) && losesManyRequests()) {
            overloaded = true;
            lastPressure = now;
            lastAdmission = now;
        }
        return overloaded;
    }

    /** Whether this round has no time left for the requests of a further connection. */
    boolean isRoundFull(long now) {
        return isOverloaded(now) && isSlow(now);
    }

    /** Ends a round and starts the next. Returns how many of the {@code waiting} connections to admit. */
    int nextRound(long now, int waiting) {
        batch = now - roundStart < FAST_ROUND ? Math.min(batch + 1, waiting) : 0;
        int admitted = Math.min(waiting, now - lastAdmission > ADMISSION_INTERVAL ? Math.max(1, batch) : batch);
        if (admitted > 0) {
            lastAdmission = now;
        }
        if (admitted < waiting) {
            lastPressure = now;
        }
        overloaded = isOverloaded(now) && now - lastPressure < RECOVERY;
        previousWasSlow = isSlow(now);
        previousEnded = ended;
        ended = 0;
        previousLosses = losses;
        losses = 0;
        roundStart = now;
        return admitted;
    }

    /** Whether rounds may stop until further data arrives. */
    boolean isSettled() {
        return !overloaded && !previousWasSlow;
    }

    private boolean losesManyRequests() {
        return previousLosses + losses >= Math.max(MIN_LOSSES, MIN_LOST_SHARE * (previousEnded + ended + open));
    }

    private boolean isSlow(long now) {
        return now - roundStart > SLOW_ROUND;
    }
}
