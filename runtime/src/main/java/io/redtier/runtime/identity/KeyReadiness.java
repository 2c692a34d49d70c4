package io.redtier.runtime.identity;

import java.time.Duration;

/** Decides whether a new instance still waits for issuer keys. Times are values of {@link System#nanoTime}. Thread-safe. */
final class KeyReadiness {
    /** Allows several downloads, and keeps an outage of the issuer from blocking a rollout. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(20);

    private Long firstDocument;
    private boolean wasReady;

    synchronized void documentLoaded(long now) {
        if (firstDocument == null) {
            firstDocument = now;
        }
    }

    /** Returns whether the instance is not ready yet. After it has returned false, it never returns true. */
    synchronized boolean isWaiting(boolean lacksKeys, long now) {
        wasReady = wasReady || !lacksKeys || firstDocument == null || now - firstDocument >= MAX_WAIT.toNanos();
        return !wasReady;
    }
}
