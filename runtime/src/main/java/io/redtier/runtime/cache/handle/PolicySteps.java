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
import io.redtier.runtime.cache.CacheWorkers;
import io.redtier.runtime.cache.Change;
import io.redtier.runtime.cache.SnapshotSource;
import io.redtier.runtime.cache.StepWrite;
import io.redtier.runtime.cache.bulk.PageRead;
import io.redtier.runtime.cache.bulk.ReadPage;
import io.redtier.runtime.cache.fill.Refresher;
import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.cache.format.ValueCodec;
import io.redtier.runtime.cache.handle.StepRead.Cached;
import io.redtier.runtime.cache.near.NearCache;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.entry.EntryScope;
import io.redtier.runtime.invalidation.PendingSet;
import io.redtier.runtime.load.CacheLoads;
import io.redtier.runtime.policy.InstanceReports;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.proxy.CacheLease;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.recording.CacheTap;
import io.redtier.runtime.redis.KeyLength;
import io.redtier.runtime.redis.loop.LoopCalls;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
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
        return snapshot == null
                ? null
                : StepRead.find(snapshot, key, snapshot.policy().readFrom());
    }

    /** As {@link #find}, but a cached absence is found too, with the value null. */
    public @Nullable Found<T> findValueOrAbsence(String key) {
        CacheSnapshot<T> snapshot = snapshots.readable();
        Cached<T> cached = snapshot == null
                ? null
                : StepRead.read(snapshot, key, snapshot.policy().readFrom());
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
        return snapshot == null ? null : StepRead.find(snapshot, key, ReadFrom.Primary);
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
        Cached<T> cached = snapshot == null
                ? null
                : StepRead.read(snapshot, key, snapshot.policy().readFrom());
        if (cached == null) {
            return null;
        }
        count(cached.lookup().source());
        return cached.lookup();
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
        return leases().ask(key, false).claim();
    }

    public StepLeases<T> leases() {
        return new StepLeases<>(name, snapshots, refresher);
    }

    @Override
    public @Nullable CacheLease<T> claimRefresh(String key) {
        return leases().claimRefresh(key);
    }

    /** Returns where a caller of {@link #claim} waits for its turn to load. */
    public CacheLoads loads() {
        return snapshots.origin().loads();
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
        return changes().delete(key, Change.Kind.INVALIDATION);
    }

    public StepChanges<T> changes() {
        return new StepChanges<>(name, snapshots);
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
