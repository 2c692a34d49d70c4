package io.redtier.runtime.thread;

/** Pauses the current thread for callers that cannot throw {@link InterruptedException}. */
public final class Sleep {
    private Sleep() {}

    /** Returns false if the thread was interrupted, and keeps its interrupt status. */
    public static boolean forMillis(long millis) {
        try {
            Thread.sleep(millis);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
