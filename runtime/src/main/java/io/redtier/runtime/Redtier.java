package io.redtier.runtime;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.client.HandleFactory;
import io.redtier.runtime.client.WorkerRegistry;
import io.redtier.runtime.declared.DeclaredPolicies;
import io.redtier.runtime.document.GatewayCalls;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.json.PayloadFormat;
import io.redtier.runtime.lock.ScheduledRuns;
import io.redtier.runtime.objects.ObjectCacheSettings;
import io.redtier.runtime.objects.ObjectCaches;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.policy.ProbeTokens;
import io.redtier.runtime.trace.AgentTracing;
import io.redtier.runtime.trace.TracedHandles;
import io.redtier.runtime.trace.Tracing;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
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
 * Gives access to the caches, locks, queues and rate limits of the policy document. One instance per process;
 * thread-safe; to be closed.
 *
 * <p>Starts without a document or Redis, and uses both as soon as they are available. A newer document takes effect at
 * once, also on existing handles.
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

    private Redtier(RedtierSettings settings) {
        this.json = settings.json;
        this.traced = new TracedHandles(settings.tracing == null ? AgentTracing.detect() : settings.tracing);
        this.handles = new HandleFactory(
                settings.connections(),
                settings.instanceName,
                json,
                PayloadFormat.of(json, settings.allowLossyPayloads),
                settings.meters,
                settings.time,
                settings.limitsInMemory);
        handles.limitNearCaches(settings.nearCacheBytes);
        this.policies = handles.policies();
        this.objectCaches = handles.objectCaches(settings.objectCaches, traced.tracing());
        policies.reportUntrustedProxies(settings.untrustedProxies);
        policies.reports().gatewayCalls(settings.gatewayCalls);
        settings.listeners.forEach(policies::addListener);
        if (settings.document != null) {
            policies.offer("the application", settings.document);
        } else {
            handles.followFile(settings.policyDirectory);
        }
        if (settings.declared != null && policies.current().document() == null) {
            policies.offer("the application's properties", settings.declared.document());
        }
    }

    /** Starts with the defaults of a pod: folders as mounted, or as REDTIER_POLICY_DIR, REDTIER_BINDING_DIR say. */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * A cache of values of one class; while the document does not hold it, reads go to their loaders.
     *
     * @param name its name in the document
     */
    public <T> Cache<T> cache(String name, Class<T> type) {
        return traced.cache(name, handles.cache(name, json.constructType(type)));
    }

    /** As {@link #cache(String, Class)}, for values of a generic type. */
    public <T> Cache<T> cache(String name, TypeReference<T> type) {
        return traced.cache(name, handles.cache(name, json.constructType(type.getType())));
    }

    /**
     * The same cache as {@link #cache(String, Class)}, for callers that must not wait.
     *
     * @param name its name in the document
     */
    public <T> AsyncCache<T> asyncCache(String name, Class<T> type) {
        return traced.asyncCache(name, handles.asyncCache(name, json.constructType(type)));
    }

    /** As {@link #asyncCache(String, Class)}, for values of a generic type. */
    public <T> AsyncCache<T> asyncCache(String name, TypeReference<T> type) {
        return traced.asyncCache(name, handles.asyncCache(name, json.constructType(type.getType())));
    }

    /** A cache in single steps, for a caller that must hold no thread while it loads; see {@link CacheSteps}. */
    public <T> CacheSteps<T> cacheSteps(String name, Class<T> type) {
        return handles.steps(name, json.constructType(type));
    }

    /** As {@link #cacheSteps(String, Class)}, for values of a generic type. */
    public <T> CacheSteps<T> cacheSteps(String name, TypeReference<T> type) {
        return handles.steps(name, json.constructType(type.getType()));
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

    /** As {@link #invalidateTags}, for callers that must not wait. Failures are in the stage. */
    public CompletionStage<Boolean> invalidateTagsAsync(Collection<String> tags) {
        objectCaches.clearFallbacks();
        return traced.stage(handles.invalidateTagsAsync(tags));
    }

    /** Returns the caches that the Spring Boot starter and the Quarkus extension are built on. Not for applications. */
    @ApiStatus.Internal
    public ObjectCaches objectCaches() {
        return objectCaches;
    }

    /** Returns what runs each tick of a framework's scheduled methods in one instance. Not for applications. */
    @ApiStatus.Internal
    public ScheduledRuns scheduledRuns() {
        return handles.scheduledRuns();
    }

    /** Returns the running workers and flushers, for the lifecycle of a framework. Not for applications. */
    @ApiStatus.Internal
    public WorkerRegistry workerRegistry() {
        return handles.workers();
    }

    /** Returns what carries a caller's trace context to other threads. Not for applications. */
    @ApiStatus.Internal
    public TracedHandles traced() {
        return traced;
    }

    /**
     * The changes of a cache with strategy {@code WriteBehind} that are still to be written. To be kept.
     *
     * @param name its name in the document
     */
    public <T> WriteBehind<T> writeBehind(String name, Class<T> type) {
        return handles.writeBehind(name, json.constructType(type));
    }

    /** As {@link #writeBehind(String, Class)}, of a generic type. */
    public <T> WriteBehind<T> writeBehind(String name, TypeReference<T> type) {
        return handles.writeBehind(name, json.constructType(type.getType()));
    }

    /**
     * A lock; while the document does not hold it, nobody gets it. To be kept.
     *
     * @param name its name in the document
     */
    public Lock lock(String name) {
        return traced.lock(name, handles.lock(name));
    }

    /**
     * The same lock as {@link #lock}, for callers that must not wait. To be kept.
     *
     * @param name its name in the document
     */
    public AsyncLock asyncLock(String name) {
        return traced.asyncLock(name, handles.asyncLock(name));
    }

    /**
     * A queue of jobs whose payloads are of one class; while the document does not hold it, its methods throw. To be
     * kept.
     *
     * @param name its name in the document
     */
    public <T> Queue<T> queue(String name, Class<T> type) {
        return handles.queue(name, json.constructType(type), traced.tracing());
    }

    /** As {@link #queue(String, Class)}, for payloads of a generic type. */
    public <T> Queue<T> queue(String name, TypeReference<T> type) {
        return handles.queue(name, json.constructType(type.getType()), traced.tracing());
    }

    /** The limiter for all limits of the document. */
    public RateLimiter limiter() {
        return traced.limiter(handles.limiter());
    }

    /**
     * Returns whether a token of {@code kubectl redtier gateway --verify} is valid, and uses the token up. Waits for Redis.
     * Only the rate limit service needs this method.
     */
    @ApiStatus.Internal
    public boolean redeemProbeToken(String token) {
        return ProbeTokens.redeem(policies, token, Instant.now());
    }

    /** The same limits as {@link #limiter}, for callers that must not wait. */
    public AsyncRateLimiter asyncLimiter() {
        return traced.asyncLimiter(handles.asyncLimiter(), handles.limiter());
    }

    /** Returns a limit with the algorithm {@code Concurrency} as a semaphore. The limit is looked up at each call. */
    public DistributedSemaphore semaphore(String limit) {
        return traced.semaphore(limit, handles.semaphore(limit));
    }

    /**
     * Sorted sets, bitmaps and other data structures under the key prefix of the document's only CachePolicy, looked up
     * at each call: {@link UnknownPolicyException} while there is none, {@link IllegalStateException} if there are
     * several.
     */
    public RedisData redis() {
        return handles.redis(null);
    }

    /**
     * As {@link #redis()}, where the document has several CachePolicies.
     *
     * @param policy its name, or {@code <namespace>/<name>}
     */
    public RedisData redis(String policy) {
        Objects.requireNonNull(policy, "policy");
        return handles.redis(policy);
    }

    /** Generation of the document in force; 0 without one. */
    public long generation() {
        return health().generation();
    }

    /** Revision of the document in force; empty without one. */
    public String revision() {
        return health().revision();
    }

    /** The document in force; empty without one. */
    public Optional<PolicyDocument> document() {
        return Optional.ofNullable(policies.current().document());
    }

    /**
     * Calls the listener after each change of the document, in a thread of the library; it must return soon.
     *
     * @param listener gets the document that is in force now
     */
    public void onPolicyChange(Consumer<PolicyDocument> listener) {
        policies.addListener(listener);
    }

    /** The state at this moment, from memory: costs no call to Redis. */
    public Health health() {
        return policies.health();
    }

    /**
     * Ends all background work and connections, the workers of queues first, as {@link Workers#close} does. Locks still
     * held run out with their leases.
     */
    @Override
    public void close() {
        handles.close();
    }

    /** Settings of a {@link Redtier}. Not thread-safe. */
    public static final class Builder {
        private final RedtierSettings settings = new RedtierSettings();

        private Builder() {}

        /** The folder in which {@code policies.json} is mounted; default {@code /etc/redtier/policy}. */
        public Builder policyDirectory(Path directory) {
            settings.policyDirectory = Objects.requireNonNull(directory, "policyDirectory");
            return this;
        }

        /** The folder in which credentials are mounted; default {@code /etc/redtier/binding}. */
        public Builder bindingDirectory(Path directory) {
            settings.bindingDirectory = Objects.requireNonNull(directory, "bindingDirectory");
            return this;
        }

        /**
         * A document to start with instead of a mounted one; newer ones are still taken from Redis.
         *
         * @throws io.redtier.runtime.document.InvalidDocumentException with all errors if anything is wrong with it
         */
        public Builder document(PolicyDocument given) {
            settings.document = PolicyDocuments.read(PolicyDocuments.write(given));
            return this;
        }

        /**
         * Takes policies from properties such as {@code redtier.caches.products.ttl}, for use while no document is mounted.
         *
         * @param properties by their full names; unrelated ones are ignored
         * @throws IllegalArgumentException naming each wrong property
         */
        public Builder declaredPolicies(Map<String, String> properties) {
            settings.declared = DeclaredPolicies.of(properties).orElse(null);
            return this;
        }

        /** Sets what the properties {@code redtier.cache.*} of Spring Boot and Quarkus say. Not for applications. */
        @ApiStatus.Internal
        public Builder objectCaches(ObjectCacheSettings given) {
            settings.objectCaches = Objects.requireNonNull(given, "objectCaches");
            return this;
        }

        /** Sets the memory that the sidecar's near caches share. Not for applications. */
        @ApiStatus.Internal
        public Builder nearCacheBytes(long bytes) {
            settings.nearCacheBytes = bytes;
            return this;
        }

        /** Where to count; default: nowhere. Meters start with {@code redtier.}. */
        public Builder meterRegistry(MeterRegistry registry) {
            settings.meters = Objects.requireNonNull(registry, "meterRegistry");
            return this;
        }

        /** Sets where spans are reported. By default, the library uses the OpenTelemetry agent if the JVM has one. */
        public Builder tracing(RedtierTracing tracing) {
            return tracer(Objects.requireNonNull(tracing, "tracing").tracing);
        }

        /** Sets the tracing of Spring Boot or Quarkus. Not for applications. */
        @ApiStatus.Internal
        public Builder tracer(Tracing tracing) {
            settings.tracing = Objects.requireNonNull(tracing, "tracing");
            return this;
        }

        /** Writes and reads cached values; default: Jackson with the modules on the class path. */
        public Builder objectMapper(ObjectMapper mapper) {
            settings.json = Objects.requireNonNull(mapper, "objectMapper");
            return this;
        }

        /**
         * Longest wait for the reply of one command, 10 ms to 10 s; default 500 ms. Waiting for a free connection and
         * connecting may each add half of it. With its one repeat, a call to a Redis that has gone silent ends within
         * three times the timeout.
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
         * How long locks, queues and other data go on trying while Redis is unavailable, such as during a failover or
         * while it misses replicas (NOREPLICAS), before they throw: after 50 ms, then after pauses that double up to 1 s. Only what is safe to repeat; caches
         * and limits do at once what {@code onRedisFailure} says. 0 to 1 min; default 0.
         */
        public Builder retryFor(Duration time) {
            RedtierSettings.check(!time.isNegative() && time.toSeconds() <= 60, "retryFor " + time, "0 to 1 min");
            settings.retryFor = time;
            return this;
        }

        /** Connections per Redis cluster, 1 to 1000; default 16. Those that listen to channels come on top. */
        public Builder maxConnections(int connections) {
            RedtierSettings.check(
                    connections >= 1 && connections <= 1000, "maxConnections " + connections, "1 to 1000");
            settings.maxConnections = connections;
            return this;
        }

        /**
         * How people know this instance, as it stands in the status of policies; default: the host's name, in a pod the
         * pod's.
         */
        public Builder instanceName(String name) {
            settings.instanceName = Objects.requireNonNull(name, "instanceName");
            return this;
        }

        /**
         * Whether calls of several threads that come while the connections are busy are sent together, and decisions
         * about limits among them become one script call; default true, or as the system property
         * {@code redtier.sharedRoundTrips} or REDTIER_SHARED_ROUND_TRIPS says. Four connections carry all calls then, and
         * each call keeps its own reply, error and time-out; an interrupted thread loses its own call only. Without it
         * each call is a round trip of its own on one of {@link #maxConnections}.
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
         * Sets whether queues and write-behind caches accept a value that loses data as JSON, as versions before 1.0.0
         * did. The default is false, unless the system property {@code redtier.allowLossyPayloads} or
         * REDTIER_ALLOW_LOSSY_PAYLOADS is true.
         */
        public Builder allowLossyPayloads(boolean allowed) {
            settings.allowLossyPayloads = allowed;
            return this;
        }

        /** The time of this process; default the system's. For tests: Redis' clock is another. */
        public Builder time(Time given) {
            settings.time = Objects.requireNonNull(given, "time");
            return this;
        }

        /** A listener that also hears of the first document, see {@link Redtier#onPolicyChange}. */
        public Builder onPolicyChange(Consumer<PolicyDocument> listener) {
            settings.listeners.add(Objects.requireNonNull(listener, "listener"));
            return this;
        }

        /**
         * Addresses that pass on requests of several clients and whose word about them is not believed: limits by
         * address count these clients as one, and the status of their policies says so. Default: none.
         *
         * @param addresses is asked every few seconds; must not block
         */
        public Builder untrustedProxies(Supplier<List<String>> addresses) {
            settings.untrustedProxies = Objects.requireNonNull(addresses, "untrustedProxies");
            return this;
        }

        /**
         * Sets the source of the gateway calls that a rate limit service reports to the operator. Apps do not need this.
         *
         * @param calls is called every few seconds; must not block
         */
        public Builder gatewayCalls(Supplier<GatewayCalls> calls) {
            settings.gatewayCalls = Objects.requireNonNull(calls, "gatewayCalls");
            return this;
        }

        /** Starts. Waits for neither Redis nor a document. */
        public Redtier build() {
            return new Redtier(settings);
        }
    }
}
