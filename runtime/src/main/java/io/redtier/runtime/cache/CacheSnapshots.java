package io.redtier.runtime.cache;

import io.redtier.runtime.Time;
import io.redtier.runtime.UnknownPolicyException;
import io.redtier.runtime.cache.format.EntryCodec;
import io.redtier.runtime.cache.near.NearCache;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.tag.TagLog;
import java.time.Duration;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the current {@link CacheSnapshot} of a cache, and updates it with each new policy document. The near cache is
 * kept where the policy allows. Thread-safe.
 */
public final class CacheSnapshots<T> implements SnapshotSource<T> {
    private static final Logger LOG = LoggerFactory.getLogger(CacheSnapshots.class);
    /** Within this time all processes have the new policy. */
    private static final Duration SETTLING = Duration.ofSeconds(10);

    private final String name;
    private final EntryCodec<T> codec;
    private final PolicyStore policies;
    private final Origin origin;
    private final CacheWorkers workers;
    private final Time time;

    private final BatchSizer portions = new BatchSizer();
    private long settledAt;
    private volatile CacheSnapshot<T> latest;
    private volatile ActivePolicy absentIn;
    private boolean warnedOfAbsence;
    private Membership membership;

    private record Membership(
            InvalidationListeners.Place place, InvalidationListener listener, InvalidationListener.Member member) {}

    public CacheSnapshots(
            String name,
            EntryCodec<T> codec,
            PolicyStore policies,
            CacheMeters meters,
            CacheWorkers workers,
            Time time) {
        this.name = name;
        this.codec = codec;
        this.policies = policies;
        this.origin = Origin.of(name, workers, meters);
        this.workers = workers;
        this.time = time;
        workers.register(this);
    }

    // Each document that is taken is a new object. Its content would take too long to compare at every call.
    @SuppressWarnings("ReferenceEquality")
    @Override
    public CacheSnapshot<T> current() {
        ActivePolicy active = policies.current();
        CacheSnapshot<T> snapshot = latest;
        if (snapshot != null && snapshot.active() == active) {
            return snapshot;
        }
        return active == absentIn ? null : update();
    }

    @Override
    public CacheSnapshot<T> forChange() {
        CacheSnapshot<T> snapshot = current();
        if (snapshot != null) {
            return snapshot;
        }
        workers.pending().missed().add(name);
        return current();
    }

    @Override
    public Origin origin() {
        return origin;
    }

    @Override
    public CacheSnapshot<T> require() {
        CacheSnapshot<T> snapshot = current();
        if (snapshot == null) {
            // Throws, and its message names the caches that there are.
            policies.current().cache(name);
            throw new IllegalStateException("the policy document changed during the call; try again");
        }
        return snapshot;
    }

    /** Ends a subscription that the current document does not need, even if the cache is never used again. */
    synchronized void policyChanged() {
        if (latest == null) {
            return;
        }
        if (!policies.current().document().caches().containsKey(name)) {
            latest = null;
            replaceMembership(null);
        } else if (membership != null) {
            current();
        }
    }

    private synchronized CacheSnapshot<T> update() {
        // Under the lock, so that a slow caller cannot return to an earlier document.
        ActivePolicy active = policies.current();
        CacheEntry policy;
        try {
            policy = active.cache(name);
        } catch (UnknownPolicyException e) {
            if (!warnedOfAbsence) {
                LOG.warn("cache \"{}\" is bypassed, so every read calls the loader: {}", name, e.getMessage());
            }
            policies.reports().undeclaredCache(name);
            warnedOfAbsence = true;
            absentIn = active;
            latest = null;
            replaceMembership(null);
            return null;
        }
        warnedOfAbsence = false;
        CacheSnapshot<T> previous = latest;
        RedisConnection redis = active.redis(policy.cluster());
        boolean sameLocation = previous != null
                && previous.redis() == redis
                && previous.policy().keyPrefix().equals(policy.keyPrefix());
        if (previous != null && !sameLocation) {
            settledAt = time.clock().millis() + SETTLING.toMillis();
        }
        Generations generations =
                sameLocation ? previous.generations() : workers.generations(redis, policy.keyPrefix(), name);
        generations.follow(policy);
        TagLog tagLog = policy.hasTags() ? workers.tagLogs().of(redis, policy.keyPrefix()) : null;
        NearCache<T> near = sameLocation
                        && Objects.equals(previous.tagging().log(), tagLog)
                        && previous.near() != null
                        && Objects.equals(previous.policy().staleIfError(), policy.staleIfError())
                        && Objects.equals(previous.policy().nearCache(), policy.nearCache())
                        && previous.policy().onRedisFailure().equals(policy.onRedisFailure())
                ? previous.near()
                : newNear(policy, generations, tagLog);
        // A short TTL would lose the only copy. A write-behind cache can load its values again.
        boolean keepsTtl = policy.onRedisFailure().mode() == CacheEntry.OnRedisFailure.Mode.Fail;
        latest = new CacheSnapshot<>(
                active,
                name,
                policy,
                redis,
                codec,
                origin,
                policies.reports().hotKeys(name),
                policies.taps().cache(name),
                generations,
                workers.pending().of(name),
                new Tagging<>(tagLog, null),
                null,
                near,
                time.clock(),
                workers.renewals(),
                portions,
                keepsTtl ? 0 : settledAt);
        return latest;
    }

    private NearCache<T> newNear(CacheEntry policy, Generations generations, TagLog tagLog) {
        if (!policy.hasNearCache()) {
            replaceMembership(null);
            return null;
        }
        InvalidationListeners.Place place = new InvalidationListeners.Place(policy.cluster(), policy.keyPrefix());
        InvalidationListener joined = workers.listeners().acquire(place);
        boolean servesStale = policy.onRedisFailure().mode() == CacheEntry.OnRedisFailure.Mode.ServeStale;
        NearCache<T> near = new NearCache<>(
                policy.nearCache().maxEntries(),
                policy.nearCache().ttl(),
                servesStale ? policy.onRedisFailure().staleFor() : Duration.ZERO,
                time::nanoTime,
                key -> joined.invalidate(name, key),
                workers.nearCacheBudget());
        workers.nearCacheBudget().join(near);
        InvalidationListener.Member member = new InvalidationListener.Member(name, near, generations, tagLog);
        joined.join(member);
        replaceMembership(new Membership(place, joined, member));
        return near;
    }

    /** Leaves after joining, so that a new near cache with the same key prefix keeps the subscription. */
    private void replaceMembership(Membership next) {
        if (membership != null) {
            membership.listener().leave(membership.member());
            workers.nearCacheBudget().leave(membership.member().near());
            workers.listeners().release(membership.place());
        }
        membership = next;
    }
}
