package io.redtier.operator;

import java.util.concurrent.ThreadFactory;

/** Creates the threads of an executor, which do not keep the operator from exiting. */
public record DaemonThreads(String name) implements ThreadFactory {

    @Override
    public Thread newThread(Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
