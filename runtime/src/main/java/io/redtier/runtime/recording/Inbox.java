package io.redtier.runtime.recording;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** Passes work from the threads of requests to the thread of a recording. It drops work instead of waiting. Thread-safe. */
final class Inbox {
    static final int CAPACITY = 16_384;

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger size = new AtomicInteger();
    private final LongAdder dropped = new LongAdder();

    void offer(Runnable task) {
        if (size.incrementAndGet() <= CAPACITY) {
            tasks.add(task);
        } else {
            size.decrementAndGet();
            dropped.increment();
        }
    }

    /** Runs the tasks that are waiting now. Only one thread may call this. */
    void drain() {
        for (int left = size.get(); left > 0; left--) {
            Runnable task = tasks.poll();
            if (task == null) {
                return;
            }
            size.decrementAndGet();
            task.run();
        }
    }

    long dropped() {
        return dropped.sum();
    }
}
