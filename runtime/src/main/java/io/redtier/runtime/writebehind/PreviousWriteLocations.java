package io.redtier.runtime.writebehind;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.Strategy;
import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.writebehind.PendingWrites.Site;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers where changes may be pending that were recorded before the policy got another key prefix, cluster or
 * strategy; they are still written. Other processes may learn of the new policy later and record more there. So a
 * location is forgotten once it has been empty for a while, or is unreachable in a Redis that the document no longer
 * names. If the document no longer has the cache, its changes are not written. A location that the
 * document lists is used until the operator closes it, also by a new process. One for all caches; thread-safe.
 */
public final class PreviousWriteLocations {
    private static final Logger LOG = LoggerFactory.getLogger(PreviousWriteLocations.class);
    private static final long GRACE_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long CHECK_NANOS = Duration.ofSeconds(10).toNanos();

    private final Map<String, List<Place>> places = new ConcurrentHashMap<>();
    private volatile ActivePolicy last;
    private long firstGeneration;

    private static final class Place {
        private final CacheEntry policy;
        /** Still connected when the document no longer names it. */
        private final RedisConnection redis;

        private final boolean listed;
        /** See {@link Site#leftAt}. */
        private final long leftAt;

        private volatile long nextCheck = System.nanoTime() + GRACE_NANOS;

        Place(CacheEntry policy, RedisConnection redis, boolean listed, long leftAt) {
            this.leftAt = leftAt;
            this.listed = listed;
            this.policy = policy;
            this.redis = redis;
        }
    }

    /** To be called with each new policy document. */
    public synchronized void follow(ActivePolicy active) {
        if (!isNew(active)) {
            return;
        }
        if (last == null) {
            firstGeneration = active.document().generation();
        } else {
            last.document().caches().forEach((name, before) -> {
                RedisConnection redis = last.redis(before.cluster());
                CacheEntry now = active.document().caches().get(name);
                if (before.strategy() == Strategy.WriteBehind
                        && now != null
                        && (now.strategy() != Strategy.WriteBehind
                                || !now.keyPrefix().equals(before.keyPrefix())
                                || active.redis(now.cluster()) != redis)) {
                    places.computeIfAbsent(name, cache -> new CopyOnWriteArrayList<>())
                            .add(new Place(before, redis, false, 0));
                }
            });
        }
        Set<String> caches = new HashSet<>(places.keySet());
        active.document().previousLocations().forEach(location -> caches.add(location.name()));
        caches.forEach(cache -> followListed(cache, active));
        last = active;
    }

    private void followListed(String cache, ActivePolicy active) {
        List<Place> next = new CopyOnWriteArrayList<>(places.getOrDefault(cache, List.of()));
        next.removeIf(place -> place.listed);
        CacheEntry current = active.document().caches().get(cache);
        for (PreviousLocation location : active.previousLocations(PreviousLocation.Kind.WriteBehind, cache)) {
            next.removeIf(place -> location.isAt(place.policy.cluster(), place.policy.keyPrefix()));
            if (location.open() && current != null) {
                long leftAt = firstGeneration > location.move().lastGeneration()
                        ? location.move().startedAt()
                        : 0;
                next.add(new Place(location.cache(current), active.redisOf(location), true, leftAt));
            }
        }
        places.compute(cache, (name, known) -> next.isEmpty() ? null : next);
    }

    private boolean isNew(ActivePolicy active) {
        return active.document() != null
                && (last == null
                        || last.document().generation() < active.document().generation());
    }

    /** Locations of a cache, the oldest first. */
    List<Site> sites(String cache, ActivePolicy active) {
        if (isNew(active)) {
            // A document takes effect before its listeners are called.
            follow(active);
        }
        List<Place> known = places.get(cache);
        if (known == null) {
            return List.of();
        }
        List<Site> sites = new ArrayList<>();
        for (Place place : List.copyOf(known)) {
            Site site = new Site(cache, place.policy, place.redis, true, place.leftAt);
            if (!isPresent(site, active) && !isOver(place, site, active)) {
                sites.add(site);
            } else {
                forget(cache, place, active);
            }
        }
        return sites;
    }

    /** Ignores a caller with an outdated document, for which a previous location is still the current one. */
    private synchronized void forget(String cache, Place place, ActivePolicy active) {
        if (active.document() != null
                && active.document().generation() >= last.document().generation()) {
            places.computeIfPresent(cache, (name, known) -> {
                known.remove(place);
                return known.isEmpty() ? null : known;
            });
        }
    }

    /** Whether it is the current location, since only the address has changed or the policy was changed back. */
    private static boolean isPresent(Site site, ActivePolicy active) {
        CacheEntry now =
                active.document() == null ? null : active.document().caches().get(site.cache());
        return now != null
                && now.strategy() == Strategy.WriteBehind
                && site.isAt(new Site(site.cache(), now, active.redis(now.cluster()), false, 0));
    }

    private static boolean isOver(Place place, Site site, ActivePolicy active) {
        if (place.listed || System.nanoTime() - place.nextCheck < 0) {
            return false;
        }
        place.nextCheck = System.nanoTime() + CHECK_NANOS;
        try {
            if (site.isEmpty()) {
                return true;
            }
            site.noteUnfinished();
            return false;
        } catch (RedisUnavailableException e) {
            if (!active.connections().containsValue(place.redis.current())) {
                LOG.warn(
                        "cache \"{}\" may have pending changes under {} in Redis cluster {}, which is"
                                + " unreachable; they are not written until the policy refers to that location again: {}",
                        site.cache(),
                        place.policy.keyPrefix(),
                        place.policy.cluster(),
                        e.getMessage());
                return true;
            }
            LOG.debug(
                    "could not check a previous location of cache \"{}\" for pending changes, retrying",
                    site.cache(),
                    e);
            return false;
        }
    }
}
