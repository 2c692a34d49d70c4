package io.redtier.runtime.limit;

/** Runs a task at the first call only. Not thread-safe. */
final class Once implements Runnable {
    private final Runnable work;
    private boolean done;

    Once(Runnable work) {
        this.work = work;
    }

    @Override
    public void run() {
        if (!done) {
            done = true;
            work.run();
        }
    }
}
