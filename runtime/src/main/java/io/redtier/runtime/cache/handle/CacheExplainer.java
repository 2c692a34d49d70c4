package io.redtier.runtime.cache.handle;

import static java.util.Objects.requireNonNull;

import io.redtier.runtime.CacheExplanation;
import io.redtier.runtime.CacheExplanation.Where;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.EarlyRefresh;
import io.redtier.runtime.cache.format.EntryMetadata;
import io.redtier.runtime.cache.format.HashFields;
import io.redtier.runtime.cache.format.TaggedFormat;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.cache.near.NearCache;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.StampedeProtection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Explains the state of one cache key: where its value is, how long it lives and whether it is being loaded. */
final class CacheExplainer {
    /** JSON of a cached absence, after the metadata if there are any. */
    private static final String NOTHING = "null";

    private CacheExplainer() {}

    static <T> CacheExplanation of(CacheSnapshot<T> snapshot, String key) {
        CacheStore store = snapshot.store(key);
        NearCache.Entry<T> near = snapshot.nearEntry(key);
        try {
            snapshot.latestVersion();
            return told(snapshot, key, store, near, store.explain());
        } catch (RedisUnavailableException e) {
            Where where = near == null ? Where.UNKNOWN : Where.NEAR;
            boolean absent = near != null && near.hit().value() == null;
            return explanation(snapshot, key, store, where, absent, null, null, null, e.getMessage());
        }
    }

    private static <T> CacheExplanation told(
            CacheSnapshot<T> snapshot,
            String key,
            CacheStore store,
            NearCache.@Nullable Entry<T> near,
            CacheStore.EntryInfo entryInfo) {
        Decoded<byte[]> stored = withoutTags(entryInfo.head());
        byte[] head = stored.value();
        EntryMetadata metadata = stored.metadata();
        boolean there = entryInfo.ttlMillis() != -2 && snapshot.accepts(store, metadata);
        boolean absent = near == null
                ? there && isAbsent(store, requireNonNull(head))
                : near.hit().value() == null;
        Where where = near != null ? Where.NEAR : there ? Where.REDIS : Where.NOWHERE;
        Duration ttl = there && entryInfo.ttlMillis() >= 0 ? Duration.ofMillis(entryInfo.ttlMillis()) : null;
        Duration loading = entryInfo.leaseMillis() < 0 ? null : Duration.ofMillis(entryInfo.leaseMillis());
        Duration refresh = absent || ttl == null ? null : nextRefresh(snapshot.policy(), ttl, metadata.loadMillis());
        return explanation(snapshot, key, store, where, absent, ttl, refresh, loading, null);
    }

    /** In a cache without tags, only the start of the value was read. */
    private static Decoded<byte[]> withoutTags(byte[] head) {
        try {
            return TaggedFormat.split(head);
        } catch (IOException truncated) {
            return new Decoded<>(head, EntryMetadata.read(head));
        }
    }

    private static boolean isAbsent(CacheStore store, byte[] head) {
        if (store.hash()) {
            return EntryMetadata.isAtStartOf(head) && HashFields.isAbsent(head);
        }
        int start = EntryMetadata.isAtStartOf(head) ? EntryMetadata.LENGTH : 0;
        return new String(head, start, head.length - start, StandardCharsets.ISO_8859_1)
                .strip()
                .equals(NOTHING);
    }

    /** The mean of {@code -ln(rand)} is 1. */
    private static @Nullable Duration nextRefresh(CacheEntry policy, Duration ttl, int timing) {
        if (!EarlyRefresh.isActive(policy)) {
            return null;
        }
        long before = policy.refreshAhead() == null ? 0 : EarlyRefresh.thresholdMillis(policy, timing);
        if (policy.stampedeProtection().mode() == StampedeProtection.Mode.Probabilistic) {
            before = Math.max(
                    before,
                    Math.round(EarlyRefresh.loadMillis(timing)
                            * policy.stampedeProtection().beta()));
        }
        return Duration.ofMillis(Math.max(0, ttl.toMillis() - before));
    }

    private static CacheExplanation explanation(
            CacheSnapshot<?> snapshot,
            String key,
            CacheStore store,
            Where where,
            boolean absent,
            @Nullable Duration ttl,
            @Nullable Duration nextRefresh,
            @Nullable Duration loading,
            @Nullable String unavailable) {
        return new CacheExplanation(
                snapshot.name(),
                key,
                snapshot.policy(),
                store.valueKey(),
                snapshot.redis().slotOf(store.valueKey()),
                where,
                absent,
                ttl,
                nextRefresh,
                loading,
                unavailable);
    }
}
