package io.redtier.sidecar.delivery;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Tracks whether the app is starting, running or stopping, which decides whether a failure costs an attempt. Thread-safe. */
final class AppState {
    /** An app that answers only 503 for longer than this has failed. */
    private static final Duration LONGEST_START = Duration.ofMinutes(5);

    private final LongSupplier nanos;
    private boolean listening;
    private long startingUntil;
    private long stoppingUntil;
    private boolean exiting;

    AppState(LongSupplier nanos) {
        this.nanos = nanos;
        this.startingUntil = nanos.getAsLong();
        this.stoppingUntil = startingUntil;
    }

    /** Notes whether the app's port accepts connections. A port that opens belongs to a new process. */
    synchronized void noteListening(boolean now) {
        if (now && !listening) {
            noteRestart();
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
        stoppingUntil = nanos.getAsLong() + atMost.toNanos();
    }

    /** Notes that the pod terminates. */
    synchronized void noteExiting() {
        exiting = true;
    }

    synchronized boolean isStarting() {
        return nanos.getAsLong() - startingUntil < 0;
    }

    synchronized boolean isStopping() {
        return exiting || nanos.getAsLong() - stoppingUntil < 0;
    }

    synchronized boolean isExiting() {
        return exiting;
    }
}
