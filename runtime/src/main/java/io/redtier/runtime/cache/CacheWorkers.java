package io.redtier.runtime.cache;

import io.redtier.runtime.Time;
import io.redtier.runtime.WarmUp;
import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.cache.near.NearCacheBudget;
import io.redtier.runtime.context.AppContext;
import io.redtier.runtime.context.CapturedContext;
import io.redtier.runtime.context.FailureText;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.entry.EntryScopes;
import io.redtier.runtime.entry.WeakValues;
import io.redtier.runtime.invalidation.PendingInvalidations;
import io.redtier.runtime.load.CacheLoads;
import io.redtier.runtime.mask.Masks;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.tag.TagLogs;
import io.redtier.runtime.thread.DaemonThreads;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the background threads and the invalidation listeners that all caches of a process share. Thread-safe; to be
 * closed.
 */
public final class CacheWorkers implements AutoCloseable {
    private static final int THREADS = 4;
    private static final int QUEUE_LIMIT = 1_000;
    private static final long IDLE_SECONDS = 30;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(CacheWorkers.class);

    private final PolicyStore policies;
    private final AppContext app;
    private final NotCachedReasons notCached;
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final PendingInvalidations pending;
    private final TagLogs tagLogs;
    private final ExecutorService loaders;
    private final ScheduledExecutorService timer;
    private final ScheduledCalls renewals;
    private final InvalidationListeners listeners;
    private final Set<CacheSnapshots<?>> handles = Collections.newSetFromMap(new WeakHashMap<>());
    private final Map<String, Generations> generations = WeakValues.map();
    private final Map<String, CacheLoads> loads = WeakValues.map();
    private final NearCacheBudget nearCacheBudget = new NearCacheBudget();
    private final OrphanedLeases orphans = new OrphanedLeases();
    private volatile UnpackLimit unpackLimit;

    /**
     * @param policies gives the clusters' connections
     * @param time     clock of the lease renewals
     */
    public CacheWorkers(PolicyStore policies, Time time, EntryScopes scopes, AppContext app) {
        this.app = app;
        this.policies = policies;
        this.listeners = new InvalidationListeners(policies);
        this.notCached = new NotCachedReasons(time.clock());
        policies.reports().notCached(notCached::recent);
        this.timer = time.scheduler("redtier-cache-hold", ScheduledCalls.THREADS);
        this.renewals = new ScheduledCalls(time, timer);
        InvalidationSender sender = new InvalidationSender(policies, this);
        this.pending = new PendingInvalidations(scopes, sender::mayPurge, sender);
        this.tagLogs = new TagLogs(policies, timer, pending);
        ThreadPoolExecutor executor = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(QUEUE_LIMIT),
                task -> DaemonThreads.create(task, "redtier-cache-load"));
        executor.allowCoreThreadTimeOut(true);
        this.loaders = executor;
        policies.addListener(document -> policyChanged());
    }

    private void policyChanged() {
        loads.values().forEach(CacheLoads::policyChanged);
        List<CacheSnapshots<?>> known;
        synchronized (handles) {
            known = List.copyOf(handles);
        }
        known.forEach(CacheSnapshots::policyChanged);
        tagLogs.forgetUnused();
    }

    /** Tells a handle of each new document, as long as the handle exists. */
    void register(CacheSnapshots<?> handle) {
        synchronized (handles) {
            handles.add(handle);
        }
    }

    /** Limits decompression in the caches that are created from now on; null stands for no limit. */
    public void limitUnpacking(UnpackLimit limit) {
        unpackLimit = limit;
    }

    public UnpackLimit unpackLimit() {
        return unpackLimit;
    }

    /** The generation of a cache, shared by all that use it: whoever invalidates it does so for the whole process at once. */
    Generations generations(RedisConnection redis, String keyPrefix, String cache) {
        return generations.compute(
                KeySchema.generationKey(keyPrefix, cache),
                (key, known) -> known != null && known.isIn(redis)
                        ? known
                        : new Generations(redis, key, KeySchema.generationCopyKey(keyPrefix, cache), loaders));
    }

    /** Returns the loads of a cache, which all its types and views share. */
    CacheLoads loads(String cache) {
        return loads.computeIfAbsent(
                cache,
                name -> new CacheLoads(name, () -> {
                    PolicyDocument document = policies.current().document();
                    return document == null ? null : document.caches().get(name);
                }));
    }

    /** Logs once, and reports to the operator, why a cache does not keep values as they are. */
    public void reportAltered(String cache, String reason) {
        notCached.add(cache, reason);
    }

    public NearCacheBudget nearCacheBudget() {
        return nearCacheBudget;
    }

    /** Returns the pending invalidations. The owner closes them last, because jobs that are ending still invalidate. */
    public PendingInvalidations pending() {
        return pending;
    }

    public TagLogs tagLogs() {
        return tagLogs;
    }

    OrphanedLeases orphans() {
        return orphans;
    }

    public AppContext app() {
        return app;
    }

    public NotCachedReasons notCached() {
        return notCached;
    }

    /** Runs refreshes in the background, and rejects them while too many wait. */
    public Executor refreshes() {
        return app.on(loaders);
    }

    /** Extends the leases of writers. */
    ScheduledCalls renewals() {
        return renewals;
    }

    /** Runs a warm-up in its own thread, with the caller's context. Skips it if the context cannot be applied. */
    public CompletableFuture<WarmUp> start(String name, Callable<WarmUp> task) {
        CompletableFuture<WarmUp> result = new CompletableFuture<>();
        CapturedContext context = app.captureForWarmUp();
        Runnable work = () -> {
            try {
                result.complete(task.call());
            } catch (InterruptedException e) {
                result.cancel(false);
            } catch (Throwable e) {
                // Errors, too, must reach the caller that waits for the result.
                LOG.warn("{} failed: {}", name, Masks.text(FailureText.of(e)));
                result.completeExceptionally(e);
            }
        };
        Runnable inContext = () -> {
            try {
                context.run(work);
            } catch (IllegalStateException e) {
                LOG.warn("{} is skipped: {}", name, e.getMessage());
                result.complete(new WarmUp(WarmUp.Outcome.OFF, 0, 0));
            } finally {
                threads.remove(Thread.currentThread());
            }
        };
        Thread thread = DaemonThreads.create(() -> app.run(inContext), name);
        threads.add(thread);
        thread.start();
        return result;
    }

    InvalidationListeners listeners() {
        return listeners;
    }

    /** Waits until interrupted loads have released their leases: other processes would wait for them to expire. */
    private void awaitLeaseReleases() {
        long deadline = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
        try {
            loaders.awaitTermination(CLOSE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
            for (Thread thread : threads) {
                TimeUnit.NANOSECONDS.timedJoin(thread, Math.max(1, deadline - System.nanoTime()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        loaders.shutdownNow();
        threads.forEach(Thread::interrupt);
        awaitLeaseReleases();
        orphans.close();
        tagLogs.close();
        timer.shutdownNow();
        listeners.close();
    }
}
