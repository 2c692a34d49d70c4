package io.redtier.runtime.objects;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.key.CacheKey;
import io.redtier.runtime.writebehind.WriteBehindCache;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * The write-behind changes of a cache. They stay plain JSON under the key's text, because the application's {@code
 * BatchWriter} reads them with the plain library. Thread-safe.
 */
final class PendingChanges {
    private final Function<JavaType, WriteBehindCache<Object>> ofType;
    private final WriteBehindCache<Object> changes;
    private final boolean isTyped;
    private final AtomicReference<JavaType> knownType;

    /** @param knownType shared by all callers of the cache; gives those without a declared type one to read changes as */
    PendingChanges(
            Function<JavaType, WriteBehindCache<Object>> ofType,
            JavaType declared,
            AtomicReference<JavaType> knownType) {
        this.ofType = ofType;
        this.changes = ofType.apply(declared);
        this.isTyped = !declared.isJavaLangObject();
        this.knownType = knownType;
        if (isTyped) {
            knownType.compareAndSet(null, declared);
        }
    }

    /** Returns whether changes of this cache are written behind, or some are left from an earlier policy. */
    boolean areKept() {
        return changes.keepsChanges();
    }

    /** Returns the change that waits to be written; null if there is none, or its type is unknown. */
    Lookup<Object> find(CacheKey key) {
        if (isTyped) {
            return changes.pending(key.text());
        }
        JavaType type = knownType.get();
        return type == null || !areKept() ? null : ofType.apply(type).pending(key.text());
    }

    /** Notes the type of a value that is about to be put. */
    void expect(Object value) {
        if (value != null && knownType.get() == null) {
            knownType.compareAndSet(null, TypeFactory.defaultInstance().constructType(value.getClass()));
        }
    }

    /**
     * Records a change if the policy says so, and returns whether it did.
     *
     * @throws IllegalArgumentException if key or value cannot be written, so that the change is never dropped silently
     */
    boolean record(Object key, Object value) {
        expect(value);
        return areKept() && changes.isNoted(CacheKey.textForWriter(key), value);
    }
}
