package io.redtier.runtime.objects;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.Time;
import io.redtier.runtime.cache.handle.LabeledCache;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.graph.AllowedClasses;
import io.redtier.runtime.graph.ObjectGraphs;
import io.redtier.runtime.trace.Tracing;
import io.redtier.runtime.writebehind.WriteBehindCache;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Creates and keeps the object caches of a process. Needs JBoss Marshalling on the class path. Thread-safe. */
public final class ObjectCaches {
    /**
     * The parts of the library that object caches are built on.
     *
     * @param entries       creates the entries of a cache
     * @param changes       creates its write-behind changes, for one type
     * @param transitions   follows the policies that arrive and go
     * @param signingKey    gives the key of the binding Secret; empty if none is mounted
     * @param blockingCalls threads that may wait for Redis
     */
    public record Parts(
            Function<String, LabeledCache> entries,
            BiFunction<String, JavaType, WriteBehindCache<Object>> changes,
            PolicyTransitions transitions,
            Supplier<Optional<String>> signingKey,
            Executor blockingCalls) {}

    /** What all types of one cache share. */
    private record Shared(
            LabeledCache redis,
            AllowedClasses allowed,
            LocalFallback fallback,
            AtomicReference<JavaType> typeOfChanges) {}

    private record Handle(String name, JavaType type, ClassLoader loader) {}

    private final Parts parts;
    private final ObjectMapper json;
    private final ObjectCacheSettings settings;
    private final Time time;
    private final Tracing tracing;
    private final JsonTypes jsonTypes;
    private final EntrySigner signer;
    private final Map<String, Shared> shared = new ConcurrentHashMap<>();
    private final Map<Handle, ObjectCache> caches = new ConcurrentHashMap<>();

    public ObjectCaches(Parts parts, ObjectMapper json, ObjectCacheSettings settings, Time time, Tracing tracing) {
        this.parts = parts;
        this.json = json;
        this.settings = settings;
        this.time = time;
        this.tracing = tracing;
        this.jsonTypes = new JsonTypes(json);
        this.signer =
                new EntrySigner(() -> Optional.ofNullable(settings.signingKey()).or(parts.signingKey()));
    }

    /**
     * Returns a cache.
     *
     * @param type   what the caller's values are declared as; {@code Object} if it does not know
     * @param loader finds the application's classes
     */
    public ObjectCache get(String name, Type type, ClassLoader loader) {
        return caches.computeIfAbsent(new Handle(name, json.constructType(type), loader), this::create);
    }

    /** Clears the caches that have no policy, because their values carry no tags. */
    public void clearFallbacks() {
        shared.values().stream().map(Shared::fallback).filter(Objects::nonNull).forEach(LocalFallback::clear);
    }

    /** Returns the presence of the policy of a cache that the application uses. */
    public PolicyPresence presence(String name) {
        return parts.transitions().use(KeySchema.cacheName(name));
    }

    private Shared share(String name) {
        PolicyPresence presence = presence(name);
        LocalFallback fallback = settings.fallbackTtl() == null ? null : new LocalFallback(settings, time);
        if (fallback != null) {
            // Puts, and the evictions of other instances, change only Redis while the cache has a policy.
            presence.onChange(fallback::clear);
        }
        return new Shared(parts.entries().apply(name), new AllowedClasses(), fallback, new AtomicReference<>());
    }

    private ObjectCache create(Handle handle) {
        String name = KeySchema.cacheName(handle.name());
        Shared cache = shared.computeIfAbsent(name, this::share);
        ObjectGraphs graphs = new ObjectGraphs(handle.loader(), cache.allowed().forType(handle.type()));
        ObjectCache created = new ObjectCache(
                new Entries(
                        name,
                        cache.redis(),
                        new ObjectCodec(name, handle.type(), jsonTypes, graphs, signer),
                        null,
                        null),
                new PendingChanges(type -> parts.changes().apply(name, type), handle.type(), cache.typeOfChanges()),
                cache.fallback(),
                parts.blockingCalls());
        return tracing.equals(Tracing.NONE) ? created : new TracedObjectCache(name, created, tracing);
    }
}
