package io.redtier.runtime.thread;

/** Takes work from Redis in the background, and can leave it to other instances for a while. */
public interface Pausable {

    /** Takes no further work. Work that has begun continues, and is not interrupted. Does not block. */
    void pause();

    /** Waits after {@link #pause} until all work has ended, but no longer than a shutdown would. */
    void awaitPaused() throws InterruptedException;

    void resume();
}
