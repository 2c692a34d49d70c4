package io.redtier.runtime.client;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.AsyncLock;
import io.redtier.runtime.AsyncRateLimiter;
import io.redtier.runtime.Cache;
import io.redtier.runtime.DistributedSemaphore;
import io.redtier.runtime.Queue;
import io.redtier.runtime.RedisData;
import io.redtier.runtime.Time;
import io.redtier.runtime.WriteBehind;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.cache.CacheWorkers;
import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.cache.handle.LabeledCache;
import io.redtier.runtime.cache.handle.PolicyCache;
import io.redtier.runtime.cache.handle.PolicySteps;
import io.redtier.runtime.cache.near.NearCacheBudget;
import io.redtier.runtime.context.AppContext;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.entry.EntryScope;
import io.redtier.runtime.entry.EntryScopes;
import io.redtier.runtime.identity.Identities;
import io.redtier.runtime.json.PayloadFormat;
import io.redtier.runtime.json.WholeJson;
import io.redtier.runtime.limit.AsyncScriptedRateLimiter;
import io.redtier.runtime.limit.InMemoryDecisions;
import io.redtier.runtime.limit.LimitSemaphore;
import io.redtier.runtime.limit.ScriptedRateLimiter;
import io.redtier.runtime.lock.Deadlocks;
import io.redtier.runtime.lock.LeaseLock;
import io.redtier.runtime.lock.LockServices;
import io.redtier.runtime.lock.ScheduledRuns;
import io.redtier.runtime.objects.ObjectCacheSettings;
import io.redtier.runtime.objects.ObjectCaches;
import io.redtier.runtime.objects.PolicyTransitions;
import io.redtier.runtime.policy.PolicyFile;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.policy.RecentCounts;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.proxy.ProxyCache;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.redtier.runtime.queue.QueueMeters;
import io.redtier.runtime.queue.StreamQueue;
import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.redis.data.PrefixedData;
import io.redtier.runtime.redis.pubsub.PubSubNotifier;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.trace.Tracing;
import io.redtier.runtime.writebehind.PendingWrites;
import io.redtier.runtime.writebehind.PolicyWriteBehind;
import io.redtier.runtime.writebehind.PreviousWriteLocations;
import io.redtier.runtime.writebehind.WriteBehindCache;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Connects the parts of one {@code Redtier}, and creates its caches, locks and queues. Thread-safe; to be closed. */
public final class HandleFactory implements AutoCloseable {
    private static final long FILE_INTERVAL_SECONDS = 2;
    private static final Duration FIRST_KEYS_TIMEOUT = Duration.ofSeconds(3);

    private final PayloadFormat payloads;
    /** For cached values: reads sets in their order. */
    private final ObjectMapper cacheJson;

    private final EntryScopes scopes;
    private final Time time;
    private final AppContext app;
    private final BackgroundTasks backgroundTasks;
    private final PolicyStore policies;
    private final CacheWorkers cacheWorkers;
    private final PreviousWriteLocations earlier = new PreviousWriteLocations();
    private final Identities identities;
    private final ScriptedRateLimiter limiter;

    private final ScheduledRuns scheduledRuns;

    /** A cache has one handle per class and type of values, so that callers may ask for it at each use. */
    private record CacheHandle(Class<?> kind, JavaType type) {}

    /**
     * @param instanceName name of this instance in reports
     * @param json         writes and reads values
     * @param payloads     writes and reads jobs and write-behind changes
     * @param registry     the application's
     * @param limitsInMemory whether rate limits may decide without a round trip
     */
    public HandleFactory(
            ConnectionSettings connections,
            String instanceName,
            ObjectMapper json,
            PayloadFormat payloads,
            MeterRegistry registry,
            Time time,
            boolean limitsInMemory,
            AppContext app) {
        // Besides those of the application's registry: they are what an instance reports to the operator.
        SimpleMeterRegistry own = new SimpleMeterRegistry();
        RecentCounts counts = new RecentCounts(own, System::nanoTime);
        this.payloads = payloads;
        this.cacheJson = WholeJson.keepingOrder(json);
        this.scopes = new EntryScopes(registry, own);
        MeterRegistry meters = scopes.shared();
        this.time = time;
        this.scheduledRuns = new ScheduledRuns(this::lock, connections.retryFor());
        this.backgroundTasks = new BackgroundTasks(time, app);
        this.app = app;
        this.policies = new PolicyStore(connections, meters, instanceName, counts);
        policies.beforeActivation(scopes::follow);
        policies.beforeActivation(
                document -> counts.retainCaches(document.caches().keySet()));
        this.cacheWorkers = new CacheWorkers(policies, time, scopes, app);
        this.identities = new Identities(() -> policies.current().document(), meters, time.clock());
        InMemoryDecisions inMemory =
                new InMemoryDecisions(limitsInMemory, policies, backgroundTasks.operations, meters, time);
        backgroundTasks.running.add(inMemory);
        this.limiter = new ScriptedRateLimiter(
                policies, scopes, counts.rejectedKeys(), time, backgroundTasks.operations, identities, inMemory);
        backgroundTasks.running.add(identities);
        policies.prepareWith(document -> identities.prepare(document, FIRST_KEYS_TIMEOUT));
        policies.addListener(document -> identities.update());
        policies.reports().keyErrors(identities::keyErrors);
        backgroundTasks.running.add(limiter.heldPermits());
        backgroundTasks.running.add(cacheWorkers);
        policies.addListener(document -> earlier.follow(policies.current()));
    }

    public AppContext app() {
        return app;
    }

    public PolicyStore policies() {
        return policies;
    }

    public void limitNearCaches(long bytes) {
        cacheWorkers.nearCacheBudget().limitTo(bytes);
    }

    public void limitUnpacking(UnpackLimit limit) {
        cacheWorkers.limitUnpacking(limit);
    }

    public NearCacheBudget nearCacheBudget() {
        return cacheWorkers.nearCacheBudget();
    }

    public WorkerRegistry workers() {
        return backgroundTasks.workers;
    }

    public Identities identities() {
        return identities;
    }

    public ProxyRateLimiter limiter() {
        return limiter;
    }

    public AsyncRateLimiter asyncLimiter() {
        return new AsyncScriptedRateLimiter(limiter);
    }

    public DistributedSemaphore semaphore(String name) {
        return new LimitSemaphore(Objects.requireNonNull(name, "name"), limiter);
    }

    /** Takes the documents that are mounted in a folder: the present one before it returns, and later ones. */
    public void followFile(Path directory) {
        PolicyFile file = new PolicyFile(directory, policies);
        file.check();
        Future<?> unused = backgroundTasks.files.scheduleWithFixedDelay(
                file::check, FILE_INTERVAL_SECONDS, FILE_INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    public <T> Cache<T> cache(String name, JavaType type) {
        return blockingCache(name, type);
    }

    <T> WriteBehindCache<T> blockingCache(String name, JavaType type) {
        return new WriteBehindCache<>(values(name, type), changes(name, type));
    }

    public <T> WriteBehind<T> writeBehind(String name, JavaType type) {
        return new PolicyWriteBehind<>(
                values(name, type),
                changes(name, type),
                backgroundTasks.partitionLeases,
                cacheScope(name),
                workers().members(),
                app);
    }

    private EntryScope cacheScope(String requested) {
        return scopes.cache(KeySchema.cacheName(requested));
    }

    private <T> PolicyCache<T> values(String name, JavaType type) {
        return cacheScope(name)
                .part(
                        new CacheHandle(PolicyCache.class, type),
                        (scope, handle) ->
                                new PolicyCache<>(scope.name(), cacheJson, type, policies, scope, cacheWorkers, time));
    }

    public <T> ProxyCache<T> asyncCache(String name, JavaType type) {
        PolicyCache<T> values = values(name, type);
        ProxyCache<T> cache = cacheScope(name)
                .part(
                        new CacheHandle(ProxyCache.class, type),
                        (scope, handle) -> values.async(backgroundTasks.operations));
        return new WriteBehindCache<>(values, this.<T>changes(name, type)).async(cache, backgroundTasks.operations);
    }

    /** As {@link #asyncCache(String, JavaType)}, with another limit of decompression. */
    public <T> ProxyCache<T> asyncCache(String name, JavaType type, UnpackLimit limit) {
        PolicyCache<T> values = values(name, type);
        return new WriteBehindCache<>(values, this.<T>changes(name, type))
                .async(values.async(backgroundTasks.operations, limit), backgroundTasks.operations);
    }

    public <T> CacheSteps<T> steps(String name, JavaType type) {
        return cacheScope(name)
                .part(
                        new CacheHandle(CacheSteps.class, type),
                        (scope, handle) ->
                                new PolicySteps<>(scope.name(), cacheJson, type, policies, scope, cacheWorkers, time));
    }

    public boolean invalidateTags(Collection<String> tags) {
        return cacheWorkers.tagLogs().invalidate(null, tags);
    }

    public CompletionStage<Boolean> invalidateTagsAsync(Collection<String> tags) {
        return cacheWorkers.tagLogs().invalidateAsync(null, tags, backgroundTasks.operations);
    }

    /** Creates the caches of the integrations with frameworks. */
    public ObjectCaches objectCaches(ObjectCacheSettings settings, Tracing tracing) {
        PolicyTransitions transitions = new PolicyTransitions(cacheWorkers.pending());
        policies.activateWith(transitions::activate);
        ObjectCaches.Parts parts = new ObjectCaches.Parts(
                name -> new LabeledCache(
                        name, policies, scopes.cache(name), cacheWorkers, backgroundTasks.operations, time),
                (name, type) -> new WriteBehindCache<>(values(name, type), changes(name, type)),
                transitions,
                policies::signingKey,
                backgroundTasks.operations::executeForCaller);
        return new ObjectCaches(parts, cacheJson, settings, time, tracing);
    }

    private <T> PendingWrites<T> changes(String requested, JavaType type) {
        String name = KeySchema.cacheName(requested);
        return scopes.cache(name)
                .part(
                        new CacheHandle(PendingWrites.class, type),
                        (scope, handle) -> new PendingWrites<>(
                                name,
                                payloads,
                                type,
                                policies,
                                earlier,
                                reason -> cacheWorkers.reportAltered(name, reason)));
    }

    public AsyncLock asyncLock(String name) {
        return lock(name).async(backgroundTasks.operations);
    }

    public LeaseLock lock(String name) {
        return new LeaseLock(name, policies, time, backgroundTasks.locks, backgroundTasks.notifier, scopes.lock(name));
    }

    public Deadlocks deadlocks() {
        return new Deadlocks(this::lock, backgroundTasks.operations);
    }

    public AsyncOperations operations() {
        return backgroundTasks.operations;
    }

    public ScheduledRuns scheduledRuns() {
        return scheduledRuns;
    }

    public <T> Queue<T> queue(String name, JavaType type, Tracing tracing) {
        return new StreamQueue<>(
                name,
                payloads,
                type,
                policies,
                backgroundTasks.notifier,
                new QueueMeters(scopes.queue(name), name),
                tracing,
                workers().members(),
                app,
                time);
    }

    /** @param policy its name, or {@code <namespace>/<name>}; null: the only one */
    public RedisData redis(String policy) {
        return new PrefixedData(() -> policies.current().place(policy), backgroundTasks.running, app);
    }

    @Override
    public void close() {
        backgroundTasks.close();
        cacheWorkers.pending().close();
        policies.close();
        scopes.close();
    }

    /** Runs the background tasks of one {@code Redtier} until it is closed. Thread-safe. */
    private static final class BackgroundTasks implements AutoCloseable {
        /** Polls the mounted file. */
        final ScheduledExecutorService files = Time.system().scheduler("redtier-policy-file", 1);
        /** Renews the leases of write-behind partitions. */
        final ScheduledExecutorService holds = Time.system().scheduler("redtier-write-behind", ScheduledCalls.THREADS);

        final ScheduledCalls partitionLeases = new ScheduledCalls(Time.system(), holds);
        /** Renews the leases of locks. */
        private final ScheduledExecutorService renewals;
        /** Shared by all locks. */
        final LockServices locks;
        /** Delivers releases of locks and new jobs. */
        final PubSubNotifier notifier = new PubSubNotifier();
        /** Workers and subscriptions to close with it. */
        final Set<AutoCloseable> running = ConcurrentHashMap.newKeySet();

        final WorkerRegistry workers = new WorkerRegistry();

        /** Has no threads until it is used. */
        final AsyncOperations operations;

        BackgroundTasks(Time time, AppContext app) {
            operations = new AsyncOperations(app);
            renewals = time.scheduler("redtier-lock-renewal", ScheduledCalls.THREADS);
            locks = new LockServices(time, renewals, app);
            running.add(operations);
        }

        @Override
        public void close() {
            // Running jobs still use caches, permits and non-blocking calls.
            workers.close();
            WorkerRegistry.closeAll(running);
            files.shutdownNow();
            holds.shutdownNow();
            renewals.shutdownNow();
            notifier.close();
        }
    }
}
