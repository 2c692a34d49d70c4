package io.redtier.sidecar.delivery;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;

/** Tracks whether the app is starting, running or stopping, which decides whether a failure costs an attempt. Thread-safe. */
final class AppState {
    /** An app that answers only 503 for longer than this has failed. */
    private static final Duration LONGEST_START = Duration.ofMinutes(5);

    /** A kubelet may send SIGTERM slightly after the grace period. */
    private static final Duration MARGIN = Duration.ofSeconds(5);

    private static final Duration MIN_ALLOWANCE = Duration.ofMinutes(2);

    private final LongSupplier nanos;
    private final Duration longestExit;
    private final PauseAllowance pauses;
    private boolean listening;
    private long startingUntil;
    private long stoppingUntil;
    private long exitingUntil;
    private boolean exiting;

    AppState(LongSupplier nanos, Duration gracePeriod) {
        this.nanos = nanos;
        this.startingUntil = nanos.getAsLong();
        this.stoppingUntil = startingUntil;
        this.exitingUntil = startingUntil;
        this.longestExit = gracePeriod.plus(MARGIN);
        // Enough for a real termination directly after a hook without consequences.
        this.pauses =
                new PauseAllowance(Collections.max(List.of(longestExit.multipliedBy(2), MIN_ALLOWANCE)), startingUntil);
    }

    /** Notes whether the app's port accepts connections. A port that opens belongs to a new process. */
    synchronized void noteListening(boolean now) {
        if (now && !listening) {
            noteRestart();
            countPause();
            pauses.restore();
            stoppingUntil = nanos.getAsLong();
        }
        listening = now;
    }

    /** Notes that the app's process may have been replaced. */
    synchronized void noteRestart() {
        startingUntil = nanos.getAsLong() + LONGEST_START.toNanos();
    }

    /** Notes a response other than 503. */
    synchronized void noteStarted() {
        startingUntil = nanos.getAsLong();
    }

    /** Notes that the app's container stops. Kubernetes may restart it in the same pod. */
    synchronized void noteStopping(Duration atMost) {
        countPause();
        stoppingUntil = nanos.getAsLong() + atMost.toNanos();
    }

    /** Notes that a hook has announced the pod's termination, which holds until the grace period is over. */
    synchronized void noteExitAnnounced() {
        countPause();
        exitingUntil = nanos.getAsLong() + longestExit.toNanos();
    }

    /** Notes that the sidecar has received SIGTERM. */
    synchronized void noteExiting() {
        exiting = true;
    }

    synchronized boolean isStarting() {
        return nanos.getAsLong() - startingUntil < 0;
    }

    synchronized boolean isStopping() {
        return exiting || countPause();
    }

    synchronized boolean isExiting() {
        return exiting || nanos.getAsLong() - exitingUntil < 0;
    }

    private boolean countPause() {
        return pauses.advance(nanos.getAsLong(), stoppingUntil - exitingUntil > 0 ? stoppingUntil : exitingUntil);
    }
}
