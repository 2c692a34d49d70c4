package io.redtier.operator.threads;

import io.redtier.operator.DaemonThreads;
import io.redtier.operator.threads.FairQueue.Lane;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/** A thread pool that tenants share by the rules of {@link FairQueue}. It has no threads while it is idle. Thread-safe. */
public final class SharedExecutor {

    private static final Logger LOG = Logger.getLogger(SharedExecutor.class);

    private final ThreadPoolExecutor pool;
    private final FairQueue<Runnable> queue;

    public SharedExecutor(String name, int threads) {
        this.queue = new FairQueue<>(threads);
        this.pool = new ThreadPoolExecutor(
                threads,
                threads,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DaemonThreads(name),
                new ThreadPoolExecutor.DiscardPolicy());
        pool.allowCoreThreadTimeOut(true);
    }

    /** Returns the executor for a tenant that has one kind of work. */
    public Executor of(String tenant) {
        return task -> enqueue(new Lane(tenant, FairQueue.MAIN), task);
    }

    /** Queues work. Completing the result, for example with a timeout, removes the work from the queue. */
    public <T> CompletableFuture<T> submit(String tenant, String kind, Supplier<T> work) {
        Lane lane = new Lane(tenant, kind);
        CompletableFuture<T> result = new CompletableFuture<>();
        return result.completeAsync(work, task -> {
            Runnable queued = enqueue(lane, task);
            var unused = result.whenComplete((value, failure) -> remove(lane, queued));
        });
    }

    /** Returns the pool, to shut it down. Work that is still waiting then never runs. */
    public ExecutorService pool() {
        return pool;
    }

    private synchronized Runnable enqueue(Lane lane, Runnable task) {
        Runnable queued = () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.warnf(e, "A background task for %s failed", lane.tenant());
            } finally {
                release(lane);
            }
        };
        queue.add(lane, queued);
        queue.start().forEach(pool::execute);
        return queued;
    }

    private synchronized void remove(Lane lane, Runnable queued) {
        queue.remove(lane, queued);
    }

    private synchronized void release(Lane lane) {
        queue.release(lane);
        queue.start().forEach(pool::execute);
    }
}
