package io.redtier.runtime.entry;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;

/**
 * The registry of one entry's meters, and the owner of its handles. The meters reach the application's registry while the
 * entry is published, so a handle can keep its meters when the entry is removed and added again. Thread-safe.
 */
public final class EntryScope extends CompositeMeterRegistry {
    private final EntryScopes scopes;
    private final EntryKind kind;
    private final String name;
    private final Map<Object, Object> parts = new ConcurrentHashMap<>();
    private final List<Object> kept = new CopyOnWriteArrayList<>();
    private final Map<Object, DirectCounter> directCounters = new ConcurrentHashMap<>();
    /** Changed under {@link EntryScopes#LOCK}, like {@link #declared}. */
    private volatile boolean published;

    private boolean declared;

    EntryScope(EntryScopes scopes, EntryKind kind, String name) {
        this.scopes = scopes;
        this.kind = kind;
        this.name = name;
    }

    public String name() {
        return name;
    }

    /** Returns the one object for a key, which lives as long as this scope. Its creation must not ask for another part. */
    @SuppressWarnings("unchecked")
    public <K, T> T part(K key, BiFunction<EntryScope, K, T> create) {
        Object known = parts.get(key);
        return (T) (known != null ? known : parts.computeIfAbsent(key, absent -> create.apply(this, key)));
    }

    /** Keeps an object as long as this scope, because a gauge refers to its object only weakly. */
    public void keep(Object part) {
        kept.add(part);
    }

    /** Returns the counter with this name and these tags for a path on which nanoseconds matter. */
    public DirectCounter directCounter(String meter, String... tags) {
        synchronized (EntryScopes.LOCK) {
            return directCounters.computeIfAbsent(List.of(meter, List.of(tags)), absent -> {
                DirectCounter counter = new DirectCounter(meter, tags);
                if (published) {
                    counter.attach(scopes.application(), scopes.reported());
                }
                return counter;
            });
        }
    }

    /** Publishes the meters of a removed cache again, because the application still uses the cache. */
    public void usedWithoutPolicy() {
        if (!published) {
            scopes.publish(this);
        }
    }

    EntryKind kind() {
        return kind;
    }

    boolean isPublished() {
        return published;
    }

    /** Returns whether any document has had this entry. */
    boolean wasDeclared() {
        return declared;
    }

    void markDeclared() {
        declared = true;
    }

    void attach(MeterRegistry application, MeterRegistry reported) {
        add(application).add(reported);
        directCounters.values().forEach(counter -> counter.attach(application, reported));
        published = true;
    }

    void registerAgain() {
        remove(scopes.application()).add(scopes.application());
    }

    void detach(MeterRegistry application, MeterRegistry reported) {
        published = false;
        remove(application).remove(reported);
        directCounters.values().forEach(counter -> counter.detach(application));
    }
}
