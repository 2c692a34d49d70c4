package io.redtier.runtime.thread;

/**
 * Creates daemon threads that inherit no thread-locals. Pools start their threads during some caller's call and then
 * reuse them for everyone, so an inherited user or tenant would be seen by the code of other callers.
 */
public final class DaemonThreads {
    private DaemonThreads() {}

    /** Returns a thread that is not started yet. */
    public static Thread create(Runnable task, String name) {
        Thread thread = new Thread(null, task, name, 0, false);
        thread.setDaemon(true);
        // Since Java 19, a thread that inherits no thread-locals does not inherit this either.
        thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
        return thread;
    }
}
