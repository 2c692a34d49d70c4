package io.redtier.runtime;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.client.HandleFactory;
import io.redtier.runtime.client.InternalSettings;
import io.redtier.runtime.client.Internals;
import io.redtier.runtime.context.AppContext;
import io.redtier.runtime.declared.DeclaredPolicies;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.objects.ObjectCaches;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.trace.AgentTracing;
import io.redtier.runtime.trace.TracedHandles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Provides the caches, locks, queues and rate limits that a workload's policies declare. Create one instance per process,
 * and close it at shutdown. Thread-safe.
 *
 * <p>The instance starts without a policy document or Redis, and uses both as soon as they are available. The caches,
 * locks and queues that it returns look up their policy at each call, so they follow policy changes and can be kept in
 * fields. Obtaining one does not contact Redis, and does not check its name.
 *
 * <pre>{@code
 * try (Redtier redtier = Redtier.builder().build()) {
 *     Cache<Product> products = redtier.cache("products", Product.class);
 *     Product product = products.get("42", id -> repository.find(id)).value();
 * }
 * }</pre>
 */
public final class Redtier implements AutoCloseable {
    private final ObjectMapper json;
    private final HandleFactory handles;
    private final PolicyStore policies;
    private final ObjectCaches objectCaches;
    private final TracedHandles traced;
    private final Internals internals;

    private Redtier(RedtierSettings settings) {
        InternalSettings internal = settings.internal;
        this.json = settings.json;
        this.traced = new TracedHandles(internal.tracing == null ? AgentTracing.detect() : internal.tracing);
        this.handles = new HandleFactory(
                settings.connections(),
                settings.instanceName,
                json,
                settings.payloads(),
                settings.meters,
                settings.time,
                settings.limitsInMemory,
                new AppContext(settings.classLoader, settings.contextPropagation));
        handles.limitNearCaches(internal.nearCacheBytes);
        handles.limitUnpacking(internal.unpackLimit);
        handles.workers().shutdownTimeout(settings.workerShutdownTimeout);
        this.policies = handles.policies();
        this.objectCaches = handles.objectCaches(internal.objectCaches, traced.tracing());
        this.internals = new Internals(handles, json, traced, objectCaches);
        policies.reportUntrustedProxies(settings.untrustedProxies);
        policies.reports().gatewayCalls(internal.gatewayCalls);
        settings.listeners.forEach(this::onPolicyChange);
        if (settings.document != null) {
            policies.offer("the application", settings.document);
        } else {
            handles.followFile(settings.policyDirectory);
        }
        if (settings.declared != null && policies.current().document() == null) {
            policies.offer("the application's properties", settings.declared.document());
        }
    }

    /**
     * Returns a builder that reads the policies and credentials which are mounted in the pod. The variables {@code
     * REDTIER_POLICY_DIR} and {@code REDTIER_BINDING_DIR} override their directories.
     */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * Returns the cache with this name. While no policy declares the cache, every read calls its loader.
     *
     * @param name the name in the CachePolicy
     */
    public <T> Cache<T> cache(String name, Class<T> type) {
        return traced.cache(name, handles.cache(name, json.constructType(type)));
    }

    /** Returns a {@linkplain #cache(String, Class) cache} for values of a generic type. */
    public <T> Cache<T> cache(String name, TypeReference<T> type) {
        return traced.cache(name, handles.cache(name, json.constructType(type.getType())));
    }

    /**
     * Returns the non-blocking form of a {@linkplain #cache(String, Class) cache}.
     *
     * @param name the name in the CachePolicy
     */
    public <T> AsyncCache<T> asyncCache(String name, Class<T> type) {
        return traced.asyncCache(name, handles.asyncCache(name, json.constructType(type)));
    }

    /** Returns a {@linkplain #asyncCache(String, Class) non-blocking cache} for values of a generic type. */
    public <T> AsyncCache<T> asyncCache(String name, TypeReference<T> type) {
        return traced.asyncCache(name, handles.asyncCache(name, json.constructType(type.getType())));
    }

    /**
     * Invalidates tags in all caches of this workload's policies, see {@link Cache#invalidateTags(Collection)}.
     *
     * @return false if Redis is unavailable, or no policy has a cache
     */
    public boolean invalidateTags(Collection<String> tags) {
        objectCaches.clearFallbacks();
        return handles.invalidateTags(tags);
    }

    /** Performs {@link #invalidateTags} without blocking. On failure, the stage completes exceptionally. */
    public CompletionStage<Boolean> invalidateTagsAsync(Collection<String> tags) {
        objectCaches.clearFallbacks();
        return traced.stage(handles.invalidateTagsAsync(tags));
    }

    /**
     * Returns access to the pending changes and dead letters of a cache with the strategy {@code WriteBehind}. No
     * change reaches the origin until some process calls {@link WriteBehind#flushWith}.
     *
     * @param name the name in the CachePolicy
     */
    public <T> WriteBehind<T> writeBehind(String name, Class<T> type) {
        return handles.writeBehind(name, json.constructType(type));
    }

    /** Returns the {@linkplain #writeBehind(String, Class) changes of a cache} for values of a generic type. */
    public <T> WriteBehind<T> writeBehind(String name, TypeReference<T> type) {
        return handles.writeBehind(name, json.constructType(type.getType()));
    }

    /**
     * Returns the distributed lock with this name, without acquiring it. The lock has a separate owner for each key
     * that you pass to {@link Lock#acquire} or {@link Lock#tryAcquire}. While no policy declares the lock, these
     * methods throw {@link UnknownPolicyException}.
     *
     * @param name the name in the CachePolicy
     */
    public Lock lock(String name) {
        return traced.lock(name, handles.lock(name));
    }

    /**
     * Returns the non-blocking form of a {@linkplain #lock lock}. Both forms compete for the same keys.
     *
     * @param name the name in the CachePolicy
     */
    public AsyncLock asyncLock(String name) {
        return traced.asyncLock(name, handles.asyncLock(name));
    }

    /**
     * Returns the queue with this name. This process runs no jobs until you call {@link Queue#work}. While no policy
     * declares the queue, adding or reading jobs throws {@link UnknownPolicyException}.
     *
     * @param name the name in the CachePolicy
     */
    public <T> Queue<T> queue(String name, Class<T> type) {
        return handles.queue(name, json.constructType(type), traced.tracing());
    }

    /** Returns a {@linkplain #queue(String, Class) queue} for payloads of a generic type. */
    public <T> Queue<T> queue(String name, TypeReference<T> type) {
        return handles.queue(name, json.constructType(type.getType()), traced.tracing());
    }

    /** Returns the rate limiter, which applies all limits of the workload. */
    public RateLimiter limiter() {
        return internals.limiter();
    }

    /** Returns the non-blocking form of the {@linkplain #limiter rate limiter}. */
    public AsyncRateLimiter asyncLimiter() {
        return traced.asyncLimiter(handles.asyncLimiter(), handles.limiter());
    }

    /** Returns a limit with the algorithm {@code Concurrency} as a semaphore. The limit is looked up at each call. */
    public DistributedSemaphore semaphore(String limit) {
        return traced.semaphore(limit, handles.semaphore(limit));
    }

    /**
     * Returns sorted sets, counters and other data structures under the key prefix of the workload's only CachePolicy.
     * Their operations throw {@link UnknownPolicyException} while the workload has no CachePolicy, and {@link
     * IllegalStateException} if it has several.
     */
    public RedisData redis() {
        return handles.redis(null);
    }

    /**
     * Returns the {@linkplain #redis() data structures} of one of several CachePolicies.
     *
     * @param policy the name of the CachePolicy, or {@code <namespace>/<name>}
     */
    public RedisData redis(String policy) {
        Objects.requireNonNull(policy, "policy");
        return handles.redis(policy);
    }

    /** Returns the generation of the policy document in effect, or 0 without a document. */
    public long generation() {
        return health().generation();
    }

    /** Returns the revision of the policy document in effect, or an empty string without a document. */
    public String revision() {
        return health().revision();
    }

    /** Returns the policy document in effect, if there is one. */
    public Optional<PolicyDocument> document() {
        return Optional.ofNullable(policies.current().document());
    }

    /**
     * Registers a listener that receives each new policy document. The listener runs on a thread of the library, and
     * must return quickly.
     */
    public void onPolicyChange(Consumer<PolicyDocument> listener) {
        policies.addListener(handles.app().isolated(listener));
    }

    /** Returns the current health of this instance, without a call to Redis. */
    public Health health() {
        return policies.health();
    }

    /**
     * Returns whether a readiness probe should fail, because a limit with {@code onInvalidToken: Reject} lacks the keys of an
     * issuer. The result is true for at most 20 s after the first policy document, and never after it has been false.
     */
    public boolean isAwaitingIssuerKeys() {
        return handles.identities().isAwaitingKeys();
    }

    /** Returns the parts that the sidecar and the integrations with frameworks use. Not for applications. */
    @ApiStatus.Internal
    public Internals internals() {
        return internals;
    }

    /**
     * Stops the queue workers as {@link Workers#close} does, and then all background work and connections. Locks that
     * are still held expire with their leases.
     */
    @Override
    public void close() {
        handles.close();
    }

    /** Configures a {@link Redtier}. Not thread-safe. */
    public static final class Builder {
        private final RedtierSettings settings = new RedtierSettings();

        private Builder() {}

        /** Sets the directory of {@code policies.json}. The default is {@code /etc/redtier/policy}. */
        public Builder policyDirectory(Path directory) {
            settings.policyDirectory = Objects.requireNonNull(directory, "policyDirectory");
            return this;
        }

        /** Sets the directory of the mounted credentials. The default is {@code /etc/redtier/binding}. */
        public Builder bindingDirectory(Path directory) {
            settings.bindingDirectory = Objects.requireNonNull(directory, "bindingDirectory");
            return this;
        }

        /**
         * Sets a policy document to use instead of the mounted file. Newer documents in Redis still replace it.
         *
         * @throws io.redtier.runtime.document.InvalidDocumentException if the document is invalid, with all errors
         */
        public Builder document(PolicyDocument given) {
            settings.document = PolicyDocuments.read(PolicyDocuments.write(given));
            return this;
        }

        /**
         * Takes policies from properties such as {@code redtier.caches.products.ttl}, for use while no document is mounted.
         * For the integrations with frameworks, not for applications.
         *
         * @param properties by their full names; unrelated ones are ignored
         * @throws IllegalArgumentException naming each wrong property
         */
        @ApiStatus.Internal
        public Builder declaredPolicies(Map<String, String> properties) {
            settings.declared = DeclaredPolicies.of(properties).orElse(null);
            return this;
        }

        /**
         * Sets the registry for the metrics, whose names start with {@code redtier.}. By default, none are exported.
         */
        public Builder meterRegistry(MeterRegistry registry) {
            settings.meters = Objects.requireNonNull(registry, "meterRegistry");
            return this;
        }

        /**
         * Sets the context class loader of the loaders, handlers and listeners that run on the library's threads. The
         * default is that of the thread that calls {@link #build}.
         */
        public Builder classLoader(ClassLoader loader) {
            settings.classLoader = Objects.requireNonNull(loader, "classLoader");
            return this;
        }

        /** Sets how a caller's thread-local variables reach a load on another thread. By default, none do. */
        public Builder contextPropagation(ContextPropagation propagation) {
            settings.contextPropagation = Objects.requireNonNull(propagation, "contextPropagation");
            return this;
        }

        /** Sets where spans are reported. By default, the library uses the OpenTelemetry agent if the JVM has one. */
        public Builder tracing(RedtierTracing tracing) {
            settings.internal.tracing = Objects.requireNonNull(tracing, "tracing").tracing;
            return this;
        }

        /**
         * Sets the mapper for cached values and job payloads. The default has the Jackson modules on the class path.
         */
        public Builder objectMapper(ObjectMapper mapper) {
            settings.json = Objects.requireNonNull(mapper, "objectMapper");
            settings.explicitMapper = true;
            return this;
        }

        /**
         * Sets the application's own JSON mapper, which reads the jobs and write-behind changes that need its
         * configuration. The stored JSON does not change. Spring Boot and Quarkus set their mapper bean. The default is
         * a Jackson 3 mapper with the modules on the class path, if there is Jackson 3. Has no effect together with
         * {@link #objectMapper}.
         *
         * @param mapper returns an {@code ObjectMapper} of Jackson 2 or 3, or null for the default. It is called when a
         *     payload first needs the mapper, on any thread
         */
        public Builder applicationMapper(Supplier<?> mapper) {
            settings.applicationMapper = Objects.requireNonNull(mapper, "applicationMapper");
            return this;
        }

        /**
         * Sets whether the {@link #applicationMapper} also writes jobs, their results and write-behind changes. The
         * default is false, because other consumers may not read that JSON. In Spring Boot
         * and Quarkus, the property is {@code redtier.payloads.write-with-application-mapper}.
         */
        public Builder writeWithApplicationMapper(boolean enabled) {
            settings.writeWithApplicationMapper = enabled;
            return this;
        }

        /**
         * Sets how long to wait for the reply to a command, from 10 ms to 10 s. The default is 500 ms. A call to an
         * unresponsive Redis fails within three times this value, which includes connecting and one retry.
         */
        public Builder commandTimeout(Duration timeout) {
            RedtierSettings.check(
                    timeout.toMillis() >= 10 && timeout.toMillis() <= 10_000,
                    "commandTimeout " + timeout,
                    "10 ms to 10 s");
            settings.commandTimeout = timeout;
            return this;
        }

        /**
         * Sets how long each call of locks, queues, write-behind and data structures waits while Redis is unavailable
         * or rejects writes, from 0 to 1 minute. Without this setting, calls wait through the first 5 s of an outage,
         * and fail immediately for the rest of it. A call that is not idempotent is sent again only if Redis has
         * certainly not executed it. Caches and limits follow {@code onRedisFailure} immediately.
         */
        public Builder retryFor(Duration time) {
            RedtierSettings.check(!time.isNegative() && time.toSeconds() <= 60, "retryFor " + time, "0 to 1 min");
            settings.retryFor = time;
            return this;
        }

        /**
         * Sets the maximum number of connections per Redis node, from 1 to 1000. The default is 16. Subscriptions
         * use additional connections.
         */
        public Builder maxConnections(int connections) {
            RedtierSettings.check(
                    connections >= 1 && connections <= 1000, "maxConnections " + connections, "1 to 1000");
            settings.maxConnections = connections;
            return this;
        }

        /**
         * Sets how long closing waits for running jobs before it interrupts them, from 0 to 24 hours. The default is 10 s.
         * Leave at least 5 s of the pod's termination grace period, so that interrupted jobs can return to their queue.
         */
        public Builder workerShutdownTimeout(Duration timeout) {
            RedtierSettings.check(
                    !timeout.isNegative() && timeout.compareTo(Duration.ofDays(1)) <= 0,
                    "workerShutdownTimeout " + timeout,
                    "0 to 24 h");
            settings.workerShutdownTimeout = timeout;
            return this;
        }

        /**
         * Sets the name of this instance in the status of policies. The default is the host name, which in a pod is the
         * pod's name.
         */
        public Builder instanceName(String name) {
            settings.instanceName = Objects.requireNonNull(name, "instanceName");
            return this;
        }

        /**
         * Sets whether concurrent calls share a round trip while the connections are busy. Four connections then carry
         * all calls. Each call keeps its own reply, error and timeout, and an interrupt affects only its own call. With
         * false, each call needs one of the {@link #maxConnections}. The default is true, unless the system property
         * {@code redtier.sharedRoundTrips} or REDTIER_SHARED_ROUND_TRIPS is false.
         */
        public Builder sharedRoundTrips(boolean shared) {
            settings.sharedRoundTrips = shared;
            return this;
        }

        /**
         * Sets whether rate limits may reject floods and use reserved tokens without a round trip. With false, Redis
         * decides every request. The default is true, unless the system property {@code redtier.limitsInMemory} or
         * REDTIER_LIMITS_IN_MEMORY is false.
         */
        public Builder limitsInMemory(boolean enabled) {
            settings.limitsInMemory = enabled;
            return this;
        }

        /**
         * Sets whether queues and write-behind caches accept a value that loses data as JSON.
         * The default is false, unless the system property {@code redtier.allowLossyPayloads} or
         * REDTIER_ALLOW_LOSSY_PAYLOADS is true.
         */
        public Builder allowLossyPayloads(boolean allowed) {
            settings.allowLossyPayloads = allowed;
            return this;
        }

        /** Sets the clock of this process, for tests. The clock of Redis is not affected. */
        public Builder time(Time given) {
            settings.time = Objects.requireNonNull(given, "time");
            return this;
        }

        /** Adds a {@linkplain Redtier#onPolicyChange listener} that also receives the first policy document. */
        public Builder onPolicyChange(Consumer<PolicyDocument> listener) {
            settings.listeners.add(Objects.requireNonNull(listener, "listener"));
            return this;
        }

        /**
         * Sets the source of the addresses of proxies that are not trusted. Limits by address count all clients of such
         * a proxy as one, which the policy's status reports. The request filters of Spring Boot and Quarkus add
         * the proxies that they detect.
         *
         * @param addresses is called every few seconds; must not block
         */
        public Builder untrustedProxies(Supplier<List<String>> addresses) {
            settings.untrustedProxies = Objects.requireNonNull(addresses, "untrustedProxies");
            return this;
        }

        /** Changes the settings of the sidecar and of the integrations with frameworks. Not for applications. */
        @ApiStatus.Internal
        public Builder internal(Consumer<InternalSettings> change) {
            change.accept(settings.internal);
            return this;
        }

        /** Starts the instance, without waiting for Redis or a policy document. */
        public Redtier build() {
            return new Redtier(settings);
        }
    }
}
