package io.redtier.runtime.cache;

import io.redtier.runtime.CacheExpiry;
import io.redtier.runtime.CacheTagger;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.cache.format.EntryCodec;
import io.redtier.runtime.cache.format.EntryMetadata;
import io.redtier.runtime.cache.format.TaggedFormat;
import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.cache.near.NearCache;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.invalidation.PendingSet;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.policy.HotKeys;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.recording.CacheTap;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.tag.EntryTags;
import io.redtier.runtime.tag.TagLogs;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cache under one policy document: its policy, connection and near cache, so that a call sees one consistent state.
 * Thread-safe.
 *
 * @param active      the document and its connections
 * @param name        the cache's name in the document
 * @param policy      its entry there
 * @param redis       the connection of its cluster
 * @param codec       writes and reads values
 * @param origin      runs and counts its loads
 * @param hotKeys     counts the keys that are read
 * @param tap         records events for advice
 * @param generations the current generation of the cache
 * @param pending     the invalidations that Redis has not confirmed
 * @param tagging     gives values their tags, and checks them
 * @param expiry      gives values their TTL; null if the caller sets none
 * @param near        the near cache; null if the policy has none
 * @param clock       for the expiry of values
 * @param renewals    scheduler that extends the leases of writers
 * @param batchSizer  splits bulk operations
 * @param settledAt   ms since 1970; 0 if no TTL is shortened. Until then every stored value expires: the cache moved to
 *                    another key prefix or cluster, and processes that do not know it yet invalidate in the old place
 */
public record CacheSnapshot<T>(
        ActivePolicy active,
        String name,
        CacheEntry policy,
        RedisConnection redis,
        EntryCodec<T> codec,
        Origin origin,
        HotKeys hotKeys,
        CacheTap tap,
        Generations generations,
        PendingSet pending,
        Tagging<T> tagging,
        CacheExpiry<? super T> expiry,
        NearCache<T> near,
        Clock clock,
        ScheduledCalls renewals,
        BatchSizer batchSizer,
        long settledAt) {
    private static final Logger LOG = LoggerFactory.getLogger(CacheSnapshot.class);
    private static final String NOWHERE = "";

    public CacheMeters meters() {
        return origin.meters();
    }

    public CacheStore store(String key) {
        return new CacheStore(
                redis,
                origin.orphans(),
                isHash(),
                KeySchema.cacheKey(policy.keyPrefix(), name, key),
                channel(),
                near == null ? NOWHERE : InvalidationListener.keyMessage(name, key),
                tagging.log(),
                pending.hides(key),
                null);
    }

    /** Returns the same cache for a caller whose values also get these tags. */
    public CacheSnapshot<T> taggedBy(CacheTagger<? super T> tagger) {
        return view(codec, tagging.and(tagger), expiry);
    }

    /** Returns the same cache for a caller whose values get this TTL. */
    public CacheSnapshot<T> withTtl(CacheExpiry<? super T> other) {
        return view(codec, tagging, other);
    }

    /** Returns the same cache for a caller that has memory for another size after decompression. */
    public CacheSnapshot<T> unpacking(UnpackLimit limit) {
        return view(codec.unpacking(limit), tagging, expiry);
    }

    private CacheSnapshot<T> view(EntryCodec<T> viewCodec, Tagging<T> viewTagging, CacheExpiry<? super T> viewExpiry) {
        return new CacheSnapshot<>(
                active,
                name,
                policy,
                redis,
                viewCodec,
                origin,
                hotKeys,
                tap,
                generations,
                pending,
                viewTagging,
                viewExpiry,
                near,
                clock,
                renewals,
                batchSizer,
                settledAt);
    }

    /** Returns what this process knows about invalidations, without a round trip. */
    public CacheVersion version() {
        return new CacheVersion(generations.current(), tagging.position());
    }

    /** As {@link #version}, refreshed if it is too old and Redis is available. */
    public CacheVersion latestVersion() {
        CompletableFuture<Long> tagPosition = tagging.latestPosition();
        generations.latest();
        return new CacheVersion(generations.current(), tagPosition.join());
    }

    /** Refreshes what a read without a thread must know about invalidations. Fails if the tags cannot be checked. */
    public CompletableFuture<Void> refresh(AsyncOperations operations, CacheEntry.ReadFrom from) {
        CompletableFuture<Void> generation = generations.refresh(operations.calls(), from);
        return tagging.isEnabled()
                ? CompletableFuture.allOf(generation, tagging.refresh(operations.callbacks()))
                : generation;
    }

    /** Reads an entry from the node that the policy names, see {@link Generations#readWith}. */
    public List<byte[]> read(CacheStore store) {
        return read(store, policy.readFrom());
    }

    public List<byte[]> read(CacheStore store, CacheEntry.ReadFrom from) {
        CompletableFuture<Void> tags = tagging.refresh();
        List<byte[]> parts = generations.readWith(from, store.valueKey(), store.hash());
        TagLogs.await(tags);
        return parts;
    }

    /** Channel of invalidations; empty without a near cache. */
    public String channel() {
        return near == null ? NOWHERE : KeySchema.nearChannel(policy.keyPrefix());
    }

    public boolean isHash() {
        return policy.storage().format() == CacheEntry.Storage.Format.Hash;
    }

    /** Name of a new lease owner; its first letter distinguishes loaders from writers. */
    public static String newOwner() {
        return "l" + UUID.randomUUID();
    }

    public Duration lease() {
        return policy.stampedeProtection().lease();
    }

    public boolean isExclusive(CacheStore store) {
        // Nobody should wait for a value that will not be stored.
        return policy.overBudget() == null
                && policy.stampedeProtection().mode() == CacheEntry.StampedeProtection.Mode.Lock
                && !isAtReserve(store);
    }

    /** Returns the share of {@code maxmemory} that this cache leaves free. */
    int reservePercent() {
        return policy.holdsOnlyCopy()
                ? 0
                : active.document().clusters().get(policy.cluster()).effectiveReservePercent();
    }

    /** Returns whether the owner of Redis has chosen the reserve, so that explicit puts obey it too. */
    boolean hasChosenReserve() {
        return active.document().clusters().get(policy.cluster()).reservePercent() != null;
    }

    /** Returns whether the primary of an entry has recently refused values. Makes no call to Redis. */
    public boolean isAtReserve(CacheStore store) {
        return redis.allowance(store.valueKey()).isReached(System.nanoTime()) && reservePercent() > 0;
    }

    /**
     * Decodes an entry; null if it is absent, stale, invalidated, or unreadable: then it is deleted for a new
     * load.
     */
    public Decoded<T> decode(CacheStore store, List<byte[]> parts) {
        return unlessStale(decodeAnyAge(store, parts));
    }

    private Decoded<T> unlessStale(Decoded<T> found) {
        return found == null || isStale(found.metadata()) ? null : found;
    }

    /** Returns whether a value is older than {@code staleIfError.freshFor}. */
    public boolean isStale(EntryMetadata metadata) {
        return freshMillis(metadata) == 0;
    }

    long freshMillis(EntryMetadata metadata) {
        return policy.staleIfError() == null
                ? Long.MAX_VALUE
                : metadata.freshMillis(policy.staleIfError().freshFor().toMillis(), clock.millis());
    }

    /** As {@link #decode}, but also returns a stale value. */
    public Decoded<T> decodeAnyAge(CacheStore store, List<byte[]> parts) {
        return decodeAnyAge(store, parts, CacheStore::invalidate);
    }

    /** @param discard deletes an unreadable entry, now or before the caller asks for its lease */
    public Decoded<T> decodeAnyAge(CacheStore store, List<byte[]> parts, Consumer<CacheStore> discard) {
        try {
            return decodeValid(store, parts);
        } catch (IOException e) {
            LOG.warn("cache \"{}\" discards a stored value: {}", name, e.getMessage());
            discard.accept(store);
            return null;
        }
    }

    /** As {@link #decode}, but fails for an unreadable entry, and so never calls Redis. */
    public Decoded<T> decodeOrFail(CacheStore store, List<byte[]> parts) throws IOException {
        return unlessStale(decodeValid(store, parts));
    }

    private Decoded<T> decodeValid(CacheStore store, List<byte[]> parts) throws IOException {
        Decoded<T> decoded;
        try {
            decoded = TaggedFormat.decode(codec, parts);
        } catch (UnpackLimit.ExceededException e) {
            // An invalidated entry is a miss, whatever its size.
            if (accepts(
                    store,
                    TaggedFormat.split(parts.get(TaggedFormat.headIndex(parts))).metadata())) {
                throw e;
            }
            return null;
        }
        if (decoded != null && decoded.value() instanceof CacheSteps.Marker && tagging.isEnabled()) {
            return decoded.metadata().generation() < generations.current() ? null : decoded;
        }
        return decoded != null && accepts(store, decoded.metadata()) ? decoded : null;
    }

    /** Returns whether an entry in Redis is valid. In a cache with tags, an entry whose tags are unknown is not. */
    public boolean accepts(CacheStore store, EntryMetadata metadata) {
        if (store.outdated() || tagging.isEnabled() == (metadata.tags() == null)) {
            return false;
        }
        if (metadata.tags() != null && pending.hidesAny(metadata.tags().hashes())) {
            tagging.log().reject(store.valueKey(), metadata.tags());
            return false;
        }
        generations.observe(metadata.generation());
        return metadata.generation() >= generations.current()
                && (metadata.tags() == null || tagging.log().accepts(store.valueKey(), metadata.tags()));
    }

    public void failIfConfigured(RedisUnavailableException e) {
        if (policy.onRedisFailure().mode() == CacheEntry.OnRedisFailure.Mode.Fail) {
            throw e;
        }
    }

    /** Counts a hit in Redis. */
    public Lookup<T> hit(Decoded<T> found) {
        meters().count(found.value() == null ? Event.NEGATIVE_HIT : Event.HIT);
        return lookup(found);
    }

    /** Counts a miss that got the value which another caller has stored. */
    public Lookup<T> averted(Decoded<T> found) {
        meters().count(Event.STAMPEDE_AVERTED);
        return hit(found);
    }

    public static <V> Lookup<V> lookup(Decoded<V> found) {
        return new Lookup<>(found.value(), found.value() == null ? Lookup.Source.NEGATIVE_HIT : Lookup.Source.HIT);
    }

    /** A fresh value of the near cache, or null. */
    public NearCache.Entry<T> nearEntry(String key) {
        return near == null || pending.hides(key) ? null : unlessInvalidated(near.fresh(key, generations.current()));
    }

    private NearCache.Entry<T> unlessInvalidated(NearCache.Entry<T> entry) {
        return entry == null || isCurrent(entry.tags()) ? entry : null;
    }

    /** Returns whether no known or pending invalidation applies to these tags, which may be null. */
    public boolean isCurrent(EntryTags tags) {
        return tags == null || (!pending.hidesAny(tags.hashes()) && tagging.isCurrent(tags));
    }

    /** As {@link #nearEntry}, counted. Every read begins with this. */
    public Lookup<T> nearHit(String key) {
        hotKeys.read(key);
        tap.read(key);
        NearCache.Entry<T> entry = nearEntry(key);
        if (entry == null) {
            return null;
        }
        meters().count(Event.NEAR_HIT);
        return entry.hit();
    }

    /** A stale value that the policy allows to serve while Redis is unavailable or loads are rejected, counted; or null. */
    public Lookup<T> stale(String key) {
        NearCache.Entry<T> entry = staleEntry(key);
        if (entry == null) {
            return null;
        }
        meters().count(Event.STALE);
        return new Lookup<>(entry.hit().value(), Lookup.Source.STALE);
    }

    /** As {@link #stale}, not counted. */
    public NearCache.Entry<T> staleEntry(String key) {
        boolean allowed = near != null && policy.onRedisFailure().mode() == CacheEntry.OnRedisFailure.Mode.ServeStale;
        return allowed && !pending.hides(key) ? unlessInvalidated(near.stale(key, generations.current())) : null;
    }

    public NearCache.Mark mark(String key) {
        return near == null ? null : near.mark(key);
    }

    public boolean hasNear() {
        return near != null;
    }

    /** Puts a value that was just stored into the near cache. */
    public void keepNear(String key, NearCache.Mark mark, EncodedEntry<T> stored) {
        if (near != null) {
            near.put(
                    key,
                    mark,
                    stored.value(),
                    stored.ttl(),
                    freshMillis(stored.value().metadata()));
        }
    }

    /** Puts a value that was read from Redis into the near cache, see {@link FetchedEntry#keepNear}. */
    public void keepNear(String key, CacheStore store, NearCache.Mark mark, Decoded<T> read) {
        if (near != null) {
            FetchedEntry.keepNear(this, List.of(new FetchedEntry<>(key, store, mark, read)));
        }
    }

    /** Ends every change of a key. Applies to the whole process: other callers may read the same cache as another type. */
    public void invalidateNear(String key) {
        tap.invalidated(key);
        if (near != null) {
            near.invalidate(key);
            near.others().accept(key);
        }
    }
}
