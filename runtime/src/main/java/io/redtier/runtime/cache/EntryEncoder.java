package io.redtier.runtime.cache;

import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.cache.format.EntryMetadata;
import io.redtier.runtime.cache.format.TaggedFormat;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.context.CapturedContext;
import io.redtier.runtime.json.JsonFailures;
import io.redtier.runtime.json.NotWholeException;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.tag.EntryTags;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Decides whether a cache stores a value and for how long, and encodes the value with its metadata. */
public final class EntryEncoder {
    private static final Duration MIN_TTL = Duration.ofMillis(1);

    private EntryEncoder() {}

    /**
     * Encodes a value; null if the policy does not allow to store it, or it would not come back whole.
     *
     * @param version    of the cache before the load
     * @param loadMillis duration of the load
     * @throws IllegalArgumentException if it cannot be written as JSON
     */
    public static <T> EncodedEntry<T> encode(
            CacheSnapshot<T> cache, String key, T value, CacheVersion version, int loadMillis) {
        return isUnwanted(cache, value) ? null : encode(cache, key, value, version, loadMillis, ttl(cache, value));
    }

    private static <T> boolean isUnwanted(CacheSnapshot<T> cache, T value) {
        if (cache.codec().isAbsence(value) && cache.policy().negativeTtl() == null) {
            return true;
        }
        if (cache.policy().overBudget() != null) {
            cache.meters().count(Event.OVER_BUDGET);
            return true;
        }
        return false;
    }

    /** Encodes the result of a loader; null if it is not to be stored. No value makes the read fail. */
    public static <T> EncodedEntry<T> encodeLoaded(
            CacheSnapshot<T> cache, String key, T value, CacheVersion version, int loadMillis, Duration atMost) {
        EncodedEntry<T> encoded = tryEncode(cache, key, value, version, loadMillis, atMost);
        RecordedStores.loaded(cache, key, encoded, loadMillis, atMost);
        return encoded;
    }

    private static <T> EncodedEntry<T> tryEncode(
            CacheSnapshot<T> cache, String key, T value, CacheVersion version, int loadMillis, Duration atMost) {
        if (CapturedContext.isLost() || isUnwanted(cache, value)) {
            return null;
        }
        Duration ttl = ttl(cache, value);
        try {
            return encode(cache, key, value, version, loadMillis, ttl.compareTo(atMost) <= 0 ? ttl : atMost);
        } catch (IllegalArgumentException e) {
            cache.meters().notCached(Event.UNSTORABLE, JsonFailures.describe(value, e.getCause()));
            return null;
        }
    }

    /** As {@link #encode(CacheSnapshot, String, Object, CacheVersion, int)}, with a limit instead of the policy's TTL. */
    public static <T> EncodedEntry<T> encode(
            CacheSnapshot<T> cache, String key, T value, CacheVersion version, int loadMillis, Duration limit) {
        if (cache.policy().suspended()) {
            return null;
        }
        Duration own = ownTtl(cache, key, value);
        if (own != null && own.compareTo(MIN_TTL) < 0) {
            return null;
        }
        boolean shortened = own != null && own.compareTo(limit) < 0;
        Duration ttl = shortened ? own : limit;
        boolean marker = value instanceof CacheSteps.Marker && cache.tagging().isEnabled();
        EntryTags tags;
        try {
            tags = marker ? null : cache.tagging().of(key, value, cache.codec().tags(value), version);
        } catch (IllegalArgumentException e) {
            cache.meters().notCached(Event.UNSTORABLE, e.getMessage());
            return null;
        }
        long generation = version.generation();
        boolean early = !cache.codec().isAbsence(value) && EarlyRefresh.isWanted(cache.policy());
        boolean dated = cache.policy().staleIfError() != null;
        // A near cache must know when the value expires.
        boolean timed = dated || early || cache.near() != null;
        int timing = shortened ? EarlyRefresh.timing(cache.policy(), loadMillis, ttl) : loadMillis;
        EntryMetadata metadata = dated
                ? EntryMetadata.dated(generation, cache.clock().millis(), ttl.toMillis(), tags)
                : new EntryMetadata(
                        generation, timed ? cache.clock().millis() + ttl.toMillis() : 0, early ? timing : 0, tags);
        try {
            List<byte[]> parts = TaggedFormat.encode(
                    cache.codec(), value, metadata, cache.policy().storage());
            if (parts == null) {
                return null;
            }
            if (!cache.codec().isAbsence(value)
                    && EncodedEntry.size(parts)
                                    - (timed || tags != null ? EntryMetadata.LENGTH : 0)
                                    - TaggedFormat.length(tags)
                            > cache.policy().usualMaxValueSize()) {
                cache.meters().count(Event.TOO_LARGE);
                return null;
            }
            return new EncodedEntry<>(new Decoded<>(value, metadata), parts, ttl);
        } catch (NotWholeException e) {
            cache.meters().notCached(Event.UNSTORABLE, e.getMessage());
            return null;
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "cache \"" + cache.name() + "\" cannot serialize a value of this type as JSON: " + e.getMessage(),
                    e);
        }
    }

    /** Returns whether the caller gives a value a TTL that forbids caching it. */
    static <T> boolean expiresImmediately(CacheSnapshot<T> cache, String key, T value) {
        Duration own = ownTtl(cache, key, value);
        return own != null && own.compareTo(MIN_TTL) < 0;
    }

    /** Returns the TTL that the caller gives a value; null if it gives none, and zero if it fails. */
    static <T> Duration ownTtl(CacheSnapshot<T> cache, String key, T value) {
        try {
            return cache.expiry() == null
                    ? cache.codec().ttl(value)
                    : cache.expiry().ttl(key, value);
        } catch (RuntimeException e) {
            cache.meters()
                    .notCached(
                            Event.UNSTORABLE,
                            "the CacheExpiry failed with " + e.getClass().getName()
                                    + (value == null
                                            ? " for an absent value; handle null in it"
                                            : "; return a Duration or null"));
            return Duration.ZERO;
        }
    }

    /** The ttl of a value, with jitter so that values stored together do not expire together. */
    private static <T> Duration ttl(CacheSnapshot<T> cache, T value) {
        long full = (cache.codec().isAbsence(value)
                        ? cache.policy().negativeTtl()
                        : cache.policy().ttl())
                .toMillis();
        long now = cache.clock().millis();
        if (now < cache.settledAt()) {
            full = Math.min(full, cache.settledAt() - now);
        }
        double share = cache.policy().ttlJitterPercent()
                / 100.0
                * ThreadLocalRandom.current().nextDouble();
        return Duration.ofMillis(Math.max(1, Math.round(full * (1 - share))));
    }
}
