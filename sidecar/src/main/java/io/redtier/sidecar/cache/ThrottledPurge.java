package io.redtier.sidecar.cache;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Limits how often caches are purged, so that a client who can repeat the cause cannot keep them empty. After a burst, purges
 * are combined into one at the end of each interval, until an interval passes without any. For event loops; thread-safe.
 */
final class ThrottledPurge {

    private static final int BURST = 5;

    private final Duration interval;
    private final Function<String, Future<Void>> purge;
    private long endNanos = System.nanoTime();
    private int remaining;
    private boolean scheduled;

    /** @param purge purges for a reason, and never fails */
    ThrottledPurge(Duration interval, Function<String, Future<Void>> purge) {
        this.interval = interval;
        this.purge = purge;
    }

    /** Completes when the purge is done or has been scheduled. */
    synchronized Future<Void> request(String reason) {
        if (scheduled) {
            return Future.succeededFuture();
        }
        long left = endNanos - System.nanoTime();
        if (left <= 0) {
            beginInterval(BURST);
        }
        if (remaining > 0) {
            remaining--;
            return purge.apply(reason);
        }
        scheduled = true;
        Vertx.currentContext().owner().setTimer(TimeUnit.NANOSECONDS.toMillis(left) + 1, timer -> runDeferred(reason));
        return Future.succeededFuture();
    }

    private synchronized void runDeferred(String reason) {
        scheduled = false;
        beginInterval(0);
        Future<Void> unused = purge.apply(reason);
    }

    private void beginInterval(int purges) {
        endNanos = System.nanoTime() + interval.toNanos();
        remaining = purges;
    }
}
