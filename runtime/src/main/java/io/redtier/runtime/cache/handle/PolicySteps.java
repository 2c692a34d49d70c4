package io.redtier.runtime.cache.handle;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Time;
import io.redtier.runtime.cache.CacheMeters;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheSnapshots;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.CacheWorkers;
import io.redtier.runtime.cache.Change;
import io.redtier.runtime.cache.LeaseReply;
import io.redtier.runtime.cache.SnapshotSource;
import io.redtier.runtime.cache.StepWrite;
import io.redtier.runtime.cache.bulk.BulkChange;
import io.redtier.runtime.cache.bulk.PageRead;
import io.redtier.runtime.cache.bulk.ReadPage;
import io.redtier.runtime.cache.fill.ClaimedLease;
import io.redtier.runtime.cache.fill.KeyFill;
import io.redtier.runtime.cache.fill.Lease;
import io.redtier.runtime.cache.fill.LeasedLoad;
import io.redtier.runtime.cache.fill.Refresher;
import io.redtier.runtime.cache.format.EntryMetadata;
import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.cache.format.ValueCodec;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.cache.near.NearCache;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.entry.EntryScope;
import io.redtier.runtime.invalidation.PendingSet;
import io.redtier.runtime.load.CacheLoads;
import io.redtier.runtime.load.LeaseAnswer;
import io.redtier.runtime.policy.InstanceReports;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.proxy.CacheLease;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.recording.CacheTap;
import io.redtier.runtime.redis.KeyLength;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.loop.LoopCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Offers a cache in single steps, by the policy document in force at each call. */
public final class PolicySteps<T> implements CacheSteps<T> {
    private final String name;
    private final CacheMeters meters;
    private final CacheTap tap;
    private final PendingSet pending;
    private final InstanceReports reports;
    private final SnapshotSource<T> snapshots;
    private final Refresher refresher;

    /**
     * @param name     the cache's name in the document
     * @param json     writes and reads values
     * @param type     type of the values
     * @param policies where the policy is looked up at each call
     * @param registry where calls are counted
     * @param workers  what works in the background
     * @param time     tells when values expire
     */
    public PolicySteps(
            String name,
            ObjectMapper json,
            JavaType type,
            PolicyStore policies,
            EntryScope registry,
            CacheWorkers workers,
            Time time) {
        this.name = name;
        this.pending = workers.pending().of(name);
        this.reports = policies.reports();
        this.tap = policies.taps().cache(name);
        this.meters = new CacheMeters(registry, workers.notCached(), true);
        ValueCodec<T> codec = new ValueCodec<T>(json, type).unpacking(workers.unpackLimit());
        this.snapshots = new CacheSnapshots<>(name, codec, policies, meters, workers, time);
        this.refresher = Refresher.inBackground(workers);
    }

    private PolicySteps(PolicySteps<T> steps, UnpackLimit limit) {
        this.name = steps.name;
        this.pending = steps.pending;
        this.reports = steps.reports;
        this.tap = steps.tap;
        this.meters = steps.meters;
        this.refresher = steps.refresher;
        this.snapshots = steps.snapshots.unpacking(limit);
    }

    /** Returns the same cache with another limit of decompression. */
    public PolicySteps<T> unpacking(UnpackLimit limit) {
        return new PolicySteps<>(this, limit);
    }

    @Override
    public @Nullable Found<T> find(String key) {
        CacheSnapshot<T> snapshot = snapshots.readable();
        return snapshot == null ? null : find(snapshot, key, snapshot.policy().readFrom());
    }

    /** As {@link #find}, but a cached absence is found too, with the value null. */
    public @Nullable Found<T> findValueOrAbsence(String key) {
        CacheSnapshot<T> snapshot = snapshots.readable();
        Cached<T> cached =
                snapshot == null ? null : read(snapshot, key, snapshot.policy().readFrom());
        return cached == null
                ? null
                : new Found<>(
                        cached.lookup().value(),
                        cached.lookup().source(),
                        cached.lookup().value() != null && cached.refreshDue());
    }

    @Override
    public @Nullable Found<T> findLatest(String key) {
        CacheSnapshot<T> snapshot = snapshots.readable();
        return snapshot == null ? null : find(snapshot, key, ReadFrom.Primary);
    }

    @Override
    public List<Read<T>> findAll(List<String> keys, int longest, boolean latest) {
        CacheSnapshot<T> snapshot = snapshots.readable();
        return snapshot == null
                ? Collections.nCopies(keys.size(), new Read<>(null, true))
                : new BatchRead<>(snapshot, keys, longest)
                        .run(latest ? ReadFrom.Primary : snapshot.policy().readFrom());
    }

    /**
     * Reads the keys of a page until it is full, and counts the reads.
     *
     * @throws RedisUnavailableException only with {@code onRedisFailure: Fail}
     */
    public void fill(ReadPage<T> page) {
        CacheSnapshot<T> snapshot = snapshots.readable();
        if (snapshot == null) {
            page.missAll();
        } else {
            new PageRead<>(snapshot, page).run();
        }
        page.forEachAnswered(this::requested);
        page.found().forEach(entry -> count(entry.getValue().source()));
    }

    /**
     * Reads one key from Redis as {@link #findAll} does, without blocking the event loop. Declines a key of the near cache.
     *
     * @param then receives the result later, or null if {@link #findAll} has to read the key
     * @return false if {@link #findAll} has to read the key; {@code then} is not called in that case
     */
    public boolean findOnLoop(LoopCalls redis, String key, int longest, boolean latest, Consumer<Read<T>> then) {
        CacheSnapshot<T> snapshot = snapshots.readable();
        return snapshot != null
                && new LoopRead<>(snapshot, key, longest)
                        .start(
                                redis,
                                latest ? ReadFrom.Primary : snapshot.policy().readFrom(),
                                then);
    }

    /**
     * Reads up to {@code bytes} of each end of an entry from the primary. Does not look into the near cache.
     *
     * @return null if the entry is absent, compressed or a Hash
     * @throws RedisUnavailableException if Redis is
     */
    public @Nullable EntryEnds<T> findEnds(String key, int bytes) {
        CacheSnapshot<T> snapshot = snapshots.readable();
        return snapshot == null ? null : EntryEnds.read(snapshot, key, bytes);
    }

    @Override
    public long size(String key) {
        KeyLength.check("cache", name, key);
        CacheSnapshot<T> snapshot = snapshots.readable();
        return snapshot == null ? 0 : snapshot.store(key).size();
    }

    @Override
    public @Nullable Found<T> findNear(String key) {
        CacheSnapshot<T> snapshot = snapshots.readable();
        NearCache.Entry<T> near = snapshot == null ? null : snapshot.nearEntry(key);
        return near == null || near.hit().value() == null
                ? null
                : new Found<>(near.hit().value(), Lookup.Source.NEAR_HIT, false);
    }

    private static <T> @Nullable Found<T> find(CacheSnapshot<T> snapshot, String key, ReadFrom from) {
        Cached<T> cached = read(snapshot, key, from);
        return cached == null || cached.lookup().value() == null
                ? null
                : new Found<>(cached.lookup().value(), cached.lookup().source(), cached.refreshDue());
    }

    @Override
    public void requested(String key) {
        CacheSnapshot<T> snapshot = snapshots.readable();
        if (snapshot != null) {
            snapshot.hotKeys().read(key);
            // The key of a response is known only after the lookup, so the sidecar records that read through tap().
            if (snapshot.policy().http() == null) {
                snapshot.tap().read(key);
            }
        }
    }

    /** Returns the receiver of the events that only the caller knows. */
    public CacheTap tap() {
        return tap;
    }

    @Override
    public @Nullable Lookup<T> lookup(String key) {
        KeyLength.check("cache", name, key);
        requested(key);
        CacheSnapshot<T> snapshot = snapshots.readable();
        Cached<T> cached =
                snapshot == null ? null : read(snapshot, key, snapshot.policy().readFrom());
        if (cached == null) {
            return null;
        }
        count(cached.lookup().source());
        return cached.lookup();
    }

    /** What is cached, also that there is no such thing. */
    private record Cached<T>(Lookup<T> lookup, boolean refreshDue) {}

    private static <T> @Nullable Cached<T> read(CacheSnapshot<T> snapshot, String key, ReadFrom from) {
        KeyLength.check("cache", snapshot.name(), key);
        NearCache.Entry<T> near = snapshot.nearEntry(key);
        if (near != null) {
            return new Cached<>(near.hit(), false);
        }
        CacheStore store = snapshot.store(key);
        NearCache.Mark mark = snapshot.mark(key);
        try {
            Decoded<T> found = snapshot.decode(store, snapshot.read(store, from));
            if (found == null) {
                return null;
            }
            snapshot.keepNear(key, store, mark, found);
            return new Cached<>(CacheSnapshot.lookup(found), Refresher.due(snapshot, found.metadata()) != null);
        } catch (RedisUnavailableException e) {
            NearCache.Entry<T> stale = snapshot.staleEntry(key);
            if (stale == null) {
                throw e;
            }
            return new Cached<>(new Lookup<>(stale.hit().value(), Lookup.Source.STALE), false);
        }
    }

    static <T> @Nullable Found<T> found(CacheSnapshot<T> snapshot, Decoded<T> found) {
        return found == null || found.value() == null
                ? null
                : new Found<>(found.value(), Lookup.Source.HIT, Refresher.due(snapshot, found.metadata()) != null);
    }

    @Override
    public void used(Found<T> found) {
        count(found.source());
    }

    private void count(Lookup.Source source) {
        meters.count(
                switch (source) {
                    case NEAR_HIT -> Event.NEAR_HIT;
                    case STALE -> Event.STALE;
                    case NEGATIVE_HIT -> Event.NEGATIVE_HIT;
                    default -> Event.HIT;
                });
    }

    @Override
    public void averted() {
        meters.count(Event.STAMPEDE_AVERTED);
        meters.count(Event.HIT);
    }

    @Override
    public void bypassed() {
        meters.count(Event.BYPASS);
    }

    @Override
    public void withheld(List<String> headers) {
        meters.count(Event.WITHHELD);
        headers.forEach(header -> reports.withheldBy(name, header));
    }

    @Override
    public Claim<T> claim(String key) {
        return ask(key, false).claim();
    }

    /** @param answer what to reply to a {@link io.redtier.runtime.load.Turn.Ask}; null if Redis has a value */
    public record Asked<V>(Claim<V> claim, LeaseAnswer answer) {}

    /**
     * As {@link #claim}.
     *
     * @param replace whether the caller needs the lease although a value is stored
     */
    public Asked<T> ask(String key, boolean replace) {
        KeyLength.check("cache", name, key);
        CacheSnapshot<T> snapshot = snapshots.readable();
        if (snapshot == null) {
            return new Asked<>(new Claim<>(null, null), new LeaseAnswer.Denied());
        }
        LeasedLoad<T> load = LeasedLoad.of(snapshot, key);
        // No value has the highest generation, so each counts as absent.
        LeaseReply reply = replace
                ? load.store()
                        .takeLease(
                                load.owner(), snapshot.lease(), snapshot.isExclusive(load.store()), Long.MAX_VALUE, 0)
                : load.tryAcquire();
        Decoded<T> found = snapshot.decodeAnyAge(load.store(), reply.parts());
        if (found != null && snapshot.isStale(found.metadata())) {
            load = load.reloading(reply.parts());
            reply = load.tryAcquire();
            found = snapshot.decode(load.store(), reply.parts());
        }
        CacheLease<T> lease = reply.granted()
                ? new ClaimedLease<>(KeyFill.withoutSlot(snapshot, key, new Lease.Granted<>(load)))
                : null;
        return new Asked<>(new Claim<>(found(snapshot, found), lease), reply.answer());
    }

    /**
     * Returns a lease that makes no other caller wait; the first load that ends is stored. Null if none can be stored.
     *
     * @throws RedisUnavailableException if Redis is
     */
    public @Nullable CacheLease<T> sharedLease(String key) {
        KeyLength.check("cache", name, key);
        CacheSnapshot<T> snapshot = snapshots.readable();
        if (snapshot == null) {
            return null;
        }
        LeasedLoad<T> wanted = LeasedLoad.shared(snapshot, key);
        Lease<T> lease = wanted.joined(wanted.store().joinLease(wanted.owner(), snapshot.lease()));
        // Not even the first load releases the lease, because the others may still store under it.
        return lease.isHeld()
                ? new ClaimedLease<>(KeyFill.withoutSlot(snapshot, key, new Lease.Joined<>(lease.load())))
                : null;
    }

    @Override
    public @Nullable CacheLease<T> claimRefresh(String key) {
        KeyLength.check("cache", name, key);
        CacheSnapshot<T> snapshot = snapshots.readable();
        KeyFill<T> fill =
                snapshot == null ? null : refresher.tryBegin(snapshot, key, Refresher.Due.NOW, KeyFill.Runner.CLAIMANT);
        return fill == null ? null : new ClaimedLease<>(fill);
    }

    /** Returns where a caller of {@link #claim} waits for its turn to load. */
    public CacheLoads loads() {
        return snapshots.origin().loads();
    }

    /** Releases a lease under which nothing was loaded, so that it does not count as a load. */
    public static void releaseUnused(CacheLease<?> lease) {
        ((ClaimedLease<?>) lease).releaseUnused();
    }

    /** Returns the stale value that the policy allows instead of a rejected load, or null. */
    public @Nullable Found<T> findStale(String key) {
        CacheSnapshot<T> snapshot = snapshots.readable();
        NearCache.Entry<T> stale = snapshot == null ? null : snapshot.staleEntry(key);
        return stale == null || stale.hit().value() == null
                ? null
                : new Found<>(stale.hit().value(), Lookup.Source.STALE, false);
    }

    /** Counts a miss that got the outcome of another caller's load, which was not stored. */
    public void shared() {
        meters.count(Event.SHARED);
    }

    /** Counts a miss that the {@code loadLimit} kept from loading. */
    public void rejected() {
        meters.count(Event.REJECTED);
    }

    @Override
    public boolean put(String key, T value, Duration kept) {
        CacheSnapshot<T> snapshot = snapshots.current();
        return snapshot != null && new StepWrite<>(key, value, kept).put(snapshot, snapshots);
    }

    @Override
    public boolean invalidate(String key) {
        return delete(key, Change.Kind.INVALIDATION);
    }

    /**
     * Replaces a value, and waits through a switchover. Throws if Redis stays unavailable, and deletes nothing in that case.
     *
     * @param ttl null for the policy's TTL
     * @return false if the policy or the reserve rejects the value, so that only the previous value was deleted
     * @throws RedisUnavailableException also at {@code maxmemory}, after it has deleted the previous value
     */
    public boolean overwrite(String key, T value, List<String> tags, Duration ttl) {
        return StepWrite.overwrite(snapshots.require().taggedBy((k, v) -> tags).withTtl((k, v) -> ttl), key, value);
    }

    /** @throws IllegalArgumentException if the cache stores Hashes, and the value does not have that form */
    public void checkFormat(String key, T value) {
        CacheSnapshot<T> snapshot = snapshots.readable();
        if (snapshot == null || !snapshot.isHash()) {
            return;
        }
        try {
            snapshot.codec().encode(value, EntryMetadata.NONE, snapshot.policy().storage());
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "cache \"" + name + "\" cannot store key \"" + key + "\": " + e.getMessage(), e);
        }
    }

    /** As {@link #overwrite} for many valid keys. Returns the keys whose values the policy or the reserve rejects. */
    public List<String> overwriteAll(Map<String, T> values, List<String> tags, Duration ttl) {
        CacheSnapshot<T> view = snapshots.require().taggedBy((k, v) -> tags).withTtl((k, v) -> ttl);
        return new BulkChange<>(view, Repeat.PATIENT).overwriteAll(values);
    }

    /** As {@link #deleteOnce} for many valid keys, but throws if Redis stays unavailable. */
    public void deleteAllOnce(List<String> keys) {
        new BulkChange<>(snapshots.require(), Repeat.PATIENT).delete(keys, Change.Kind.PUT);
    }

    /** Deletes the value that an oversized value cannot replace. Unlike {@link #invalidate}, it waits through a switchover, and is not completed later. */
    public boolean deleteOnce(String key) {
        return delete(key, Change.Kind.PUT);
    }

    private boolean delete(String key, Change.Kind kind) {
        KeyLength.check("cache", name, key);
        CacheSnapshot<T> snapshot = snapshots.current();
        return snapshot != null
                && Change.of(snapshot, kind, List.of(key))
                        .tryRun(
                                kind == Change.Kind.PUT
                                        ? snapshot.store(key)::invalidatePatiently
                                        : snapshot.store(key)::invalidate);
    }

    /** Returns whether the primary of a key has recently refused values to keep its reserve. Makes no call to Redis. */
    public boolean isAtReserve(String key) {
        CacheSnapshot<T> snapshot = snapshots.readable();
        return snapshot != null && snapshot.isAtReserve(snapshot.store(key));
    }

    public StoredVersions<T> versions() {
        return new StoredVersions<>(this, snapshots.readable());
    }

    /** Returns the invalidations that Redis has not confirmed. */
    public PendingSet pending() {
        return pending;
    }
}
