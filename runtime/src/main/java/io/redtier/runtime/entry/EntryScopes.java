package io.redtier.runtime.entry;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.redtier.runtime.document.PolicyDocument;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Gives each entry of one instance its {@link EntryScope}, and deletes the meters of removed entries. The scope of a removed
 * entry lives only while the application holds a handle, or work is pending. Thread-safe; to be closed.
 */
public final class EntryScopes implements AutoCloseable {
    /** One lock for the process, because instances can share a registry. */
    static final Object LOCK = new Object();

    private static final Set<EntryScopes> INSTANCES = Collections.newSetFromMap(new WeakHashMap<>());

    private final MeterRegistry application;
    private final MeterRegistry reported;
    private final MeterRegistry shared;
    private final Map<EntryKind, Entries> entries = new EnumMap<>(EntryKind.class);
    private boolean closed;

    private static final class Entries {
        final Map<String, EntryScope> published = new ConcurrentHashMap<>();
        final Map<String, EntryScope> all = WeakValues.map();
        Set<String> declared = Set.of();
    }

    /**
     * @param application the application's registry, which several instances may share
     * @param reported    the registry of this instance's reports to the operator
     */
    public EntryScopes(MeterRegistry application, MeterRegistry reported) {
        this.application = application;
        this.reported = reported;
        this.shared = new CompositeMeterRegistry().add(application).add(reported);
        for (EntryKind kind : EntryKind.values()) {
            entries.put(kind, new Entries());
        }
        synchronized (LOCK) {
            INSTANCES.add(this);
        }
    }

    /** Returns the registry of the meters that belong to no entry. */
    public MeterRegistry shared() {
        return shared;
    }

    public EntryScope cache(String name) {
        return of(EntryKind.CACHE, name);
    }

    public EntryScope limit(String name) {
        return of(EntryKind.LIMIT, name);
    }

    public EntryScope lock(String name) {
        return of(EntryKind.LOCK, name);
    }

    public EntryScope queue(String name) {
        return of(EntryKind.QUEUE, name);
    }

    MeterRegistry application() {
        return application;
    }

    MeterRegistry reported() {
        return reported;
    }

    private Entries entries(EntryKind kind) {
        return Objects.requireNonNull(entries.get(kind));
    }

    private EntryScope of(EntryKind kind, String name) {
        Entries ofKind = entries(kind);
        EntryScope known = ofKind.published.get(name);
        known = known != null ? known : ofKind.all.get(name);
        if (known != null) {
            return known;
        }
        synchronized (LOCK) {
            EntryScope scope = ofKind.all.computeIfAbsent(name, absent -> new EntryScope(this, kind, name));
            if (ofKind.declared.contains(name)) {
                scope.markDeclared();
            }
            // Only a cache works, and counts its calls, without a policy.
            if (scope.wasDeclared() || kind == EntryKind.CACHE) {
                publish(scope);
            }
            return scope;
        }
    }

    void publish(EntryScope scope) {
        synchronized (LOCK) {
            if (!closed && !scope.isPublished()) {
                scope.attach(application, reported);
                entries(scope.kind()).published.put(scope.name(), scope);
            }
        }
    }

    /** Publishes the entries of a document that is about to take effect, and withdraws the removed entries. */
    public void follow(PolicyDocument document) {
        synchronized (LOCK) {
            entries.forEach((kind, ofKind) -> {
                ofKind.declared = kind.namesIn(document);
                for (EntryScope scope : ofKind.all.values()) {
                    if (ofKind.declared.contains(scope.name())) {
                        scope.markDeclared();
                        publish(scope);
                    } else if (scope.wasDeclared() && scope.isPublished()) {
                        ofKind.published.remove(scope.name());
                        withdraw(scope);
                    }
                }
            });
        }
    }

    private void withdraw(EntryScope scope) {
        scope.detach(application, reported);
        Stream.concat(members(application), members(reported)).forEach(registry -> deleteMeters(scope, registry));
    }

    /** Keeps the counters and timers that another instance uses. A gauge has one source, so that instance takes it over. */
    private static void deleteMeters(EntryScope scope, MeterRegistry registry) {
        List<EntryScope> others = INSTANCES.stream()
                .filter(other -> members(other.application).anyMatch(registry::equals))
                .flatMap(other ->
                        Stream.ofNullable(other.entries(scope.kind()).published.get(scope.name())))
                .toList();
        for (Meter meter : registry.getMeters()) {
            if (scope.kind().owns(scope.name(), meter.getId())
                    && (others.isEmpty() || meter.getId().getType() == Meter.Type.GAUGE)) {
                registry.remove(meter);
            }
        }
        others.forEach(EntryScope::registerAgain);
    }

    /** Returns the registries that hold the meters. A composite passes them directly to its innermost members. */
    private static Stream<MeterRegistry> members(MeterRegistry registry) {
        return registry instanceof CompositeMeterRegistry composite
                ? composite.getRegistries().stream().flatMap(EntryScopes::members)
                : Stream.of(registry);
    }

    /** Leaves the last values in the application's registry. */
    @Override
    public void close() {
        synchronized (LOCK) {
            closed = true;
            INSTANCES.remove(this);
            // A composite registry of the application refers to each attached scope.
            entries.values()
                    .forEach(ofKind -> ofKind.published.values().forEach(scope -> scope.detach(application, reported)));
        }
    }
}
