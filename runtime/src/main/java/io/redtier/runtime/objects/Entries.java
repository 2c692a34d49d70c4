package io.redtier.runtime.objects;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.cache.format.LabeledEntry;
import io.redtier.runtime.cache.handle.LabeledCache;
import io.redtier.runtime.json.NotWholeException;
import io.redtier.runtime.key.CacheKey;
import io.redtier.runtime.key.UnstableKeyException;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts keys and values for one cache and type. What cannot be converted is counted and reported, never thrown.
 *
 * @param tags derives the tags of a value; null if values have none
 * @param ttl  derives the TTL of a value; null if only the policy limits it
 */
record Entries(
        String name,
        LabeledCache redis,
        ObjectCodec codec,
        Function<Object, Collection<String>> tags,
        Function<Object, Duration> ttl) {
    private static final Logger LOG = LoggerFactory.getLogger(Entries.class);

    /** Returns null if the call bypasses Redis: the cache is not active, or the key has no stable identity. */
    CacheKey key(Object key) {
        if (!redis.isActive()) {
            return null;
        }
        try {
            return CacheKey.of(key);
        } catch (UnstableKeyException e) {
            redis.reportUnstableKey(e.getMessage());
            return null;
        }
    }

    /** Returns null if the value cannot be stored whole. */
    LabeledEntry encode(CacheKey key, Object value) {
        LabeledEntry entry = encodeValue(key, value);
        try {
            LabeledEntry tagged = entry == null || tags == null ? entry : entry.withTags(tags.apply(value));
            return tagged == null || ttl == null ? tagged : tagged.withTtl(ttl.apply(value));
        } catch (IllegalArgumentException e) {
            redis.reportUnstorable(e.getMessage());
            return null;
        }
    }

    /** Returns how long the local fallback may keep a value; null if the value sets no limit. */
    Duration localTtl(Object value) {
        try {
            return ttl == null ? null : ttl.apply(value);
        } catch (IllegalArgumentException e) {
            redis.reportUnstorable(e.getMessage());
            return Duration.ZERO;
        }
    }

    private LabeledEntry encodeValue(CacheKey key, Object value) {
        try {
            return codec.encode(key, value);
        } catch (NotWholeException e) {
            redis.reportUnstorable(e.getMessage());
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            // Such as a collection that another thread modifies.
            redis.reportUnstorable(value.getClass().getName() + " could not be inspected ("
                    + e.getClass().getName() + "); return an immutable value");
        }
        return null;
    }

    /**
     * Returns the value of what was found, counted as a hit; null if nothing was found, or it is not this caller's. A method
     * does not get the value that it replaces, which it would otherwise renew for ever.
     */
    Lookup<Object> serve(CacheKey key, Lookup<LabeledEntry> found) {
        if (found == null || found.value() == null || redis.isReplacing(key.text())) {
            return null;
        }
        try {
            Object value = codec.decode(key, found.value());
            redis.countHit(found);
            return new Lookup<>(value, found.source());
        } catch (IOException | RuntimeException | LinkageError | StackOverflowError e) {
            LOG.debug("cache \"{}\" treats an entry as a miss: {}", name, e.toString());
            redis.countMismatch();
            return null;
        }
    }
}
