package io.redtier.runtime.client;

import io.redtier.runtime.Workers;
import io.redtier.runtime.queue.StreamWorkers;
import io.redtier.runtime.thread.Pausable;
import java.time.Duration;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queue workers, job listeners and write-behind flushers of one Redtier. They run the application's code, so a framework
 * closes them before it destroys the application's beans. Thread-safe.
 */
public final class WorkerRegistry implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerRegistry.class);

    private final Set<AutoCloseable> running = new HashSet<>();
    private Duration shutdownTimeout = StreamWorkers.DEFAULT_SHUTDOWN_TIMEOUT;
    private boolean keepsJvmAlive;
    private boolean paused;
    private Thread keepAlive;

    WorkerRegistry() {}

    /** Returns the view in which queues and write-behind caches register what they start. */
    Set<AutoCloseable> members() {
        return new Members();
    }

    /** Sets how long the queue workers that start from now on wait for their jobs when they are closed. */
    public synchronized void shutdownTimeout(Duration timeout) {
        shutdownTimeout = timeout;
    }

    /** From now on, keeps the JVM from exiting while any queue has workers. */
    public synchronized void keepJvmAlive() {
        keepsJvmAlive = true;
        updateKeepAlive();
    }

    private synchronized void updateKeepAlive() {
        notifyAll();
        if (keepsJvmAlive && keepAlive == null && hasWorkers()) {
            Thread thread = new Thread(null, this::awaitNoWorkers, "redtier-keep-alive", 0, false);
            thread.setDaemon(false);
            thread.start();
            keepAlive = thread;
        }
    }

    private synchronized boolean hasWorkers() {
        return running.stream().anyMatch(Workers.class::isInstance);
    }

    private synchronized void awaitNoWorkers() {
        try {
            while (hasWorkers()) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            keepAlive = null;
        }
    }

    private synchronized List<AutoCloseable> snapshot() {
        return List.copyOf(running);
    }

    /**
     * Pauses the workers and flushers, including those that start later, and waits for their work as {@link #close} does,
     * but interrupts none. Job listeners continue, because they take nothing from other instances.
     */
    public void pause() {
        synchronized (this) {
            paused = true;
            pausable().forEach(Pausable::pause);
        }
        closeAll(pausable().stream()
                .<AutoCloseable>map(work -> work::awaitPaused)
                .toList());
    }

    /** Ends a {@link #pause}. */
    public synchronized void resume() {
        if (paused) {
            paused = false;
            pausable().forEach(Pausable::resume);
        }
    }

    private List<Pausable> pausable() {
        return snapshot().stream()
                .filter(Pausable.class::isInstance)
                .map(Pausable.class::cast)
                .toList();
    }

    /** Closes all that are running, and waits for their work. The rest of the library stays usable. */
    @Override
    public void close() {
        List<AutoCloseable> closing = snapshot();
        closeAll(closing);
        closing.forEach(members()::remove);
    }

    /** Closes in parallel, because each may wait for its work to finish. */
    static void closeAll(Collection<AutoCloseable> all) {
        List<Thread> ends = all.stream()
                .map(work -> new Thread(() -> closeOrLog(work), "redtier-close"))
                .toList();
        ends.forEach(Thread::start);
        try {
            for (Thread one : ends) {
                one.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void closeOrLog(AutoCloseable work) {
        try {
            work.close();
        } catch (Exception e) {
            LOG.warn("a component of Redtier did not close cleanly: {}", e.getMessage());
        }
    }

    private final class Members extends AbstractSet<AutoCloseable> {
        @Override
        public boolean add(AutoCloseable work) {
            synchronized (WorkerRegistry.this) {
                if (work instanceof StreamWorkers<?> workers) {
                    workers.shutdownTimeout(shutdownTimeout);
                }
                if (paused && work instanceof Pausable pausable) {
                    pausable.pause();
                }
                boolean added = running.add(work);
                updateKeepAlive();
                return added;
            }
        }

        @Override
        public boolean remove(Object work) {
            synchronized (WorkerRegistry.this) {
                boolean removed = running.remove(work);
                updateKeepAlive();
                return removed;
            }
        }

        @Override
        public Iterator<AutoCloseable> iterator() {
            return snapshot().iterator();
        }

        @Override
        public int size() {
            return snapshot().size();
        }
    }
}
