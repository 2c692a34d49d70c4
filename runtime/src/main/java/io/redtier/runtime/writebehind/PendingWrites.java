package io.redtier.runtime.writebehind;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.UnknownPolicyException;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.Strategy;
import io.redtier.runtime.document.CacheEntry.WriteBehind;
import io.redtier.runtime.json.PayloadFormat;
import io.redtier.runtime.json.PayloadJson;
import io.redtier.runtime.json.WholeJson;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.redis.RedisConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the pending changes of one cache, in current and previous locations. Thread-safe. */
public final class PendingWrites<T> {
    private static final Logger LOG = LoggerFactory.getLogger(PendingWrites.class);
    /** For changes from before the cache got another strategy: written soon, polled once a second. */
    private static final WriteBehind LEFT_OVER = new WriteBehind(Duration.ofSeconds(1), 100, 1, 5);

    private final String cache;
    private final PayloadJson<T> json;
    private final WholeJson<T> checked;
    private final UnreadableChanges unreadable;
    private final PolicyStore policies;
    private final PreviousWriteLocations earlier;

    /** The latest policy in which the cache has another strategy. Every read asks, including each near hit. */
    private volatile ActivePolicy withoutWriteBehind;

    /**
     * @param cache    its name in the document
     * @param json     writes and reads values
     * @param type     type of the values
     * @param policies gives the current policy at each call
     * @param earlier  locations under previous policies
     */
    public PendingWrites(
            String cache, ObjectMapper json, JavaType type, PolicyStore policies, PreviousWriteLocations earlier) {
        this(cache, PayloadFormat.of(json, false), type, policies, earlier, reason -> {});
    }

    /** @param alteredValues is told why a change is recorded with less than its value had */
    public PendingWrites(
            String cache,
            PayloadFormat format,
            JavaType type,
            PolicyStore policies,
            PreviousWriteLocations earlier,
            Consumer<String> alteredValues) {
        this.cache = cache;
        this.json = new PayloadJson<>(
                "cache \"" + cache + '"',
                format,
                type,
                loss -> alteredValues.accept("a write-behind change loses data when serialized as JSON: " + loss));
        this.checked = new WholeJson<>(format.mapper(), type);
        this.unreadable = new UnreadableChanges(cache);
        this.policies = policies;
        this.earlier = earlier;
    }

    String cache() {
        return cache;
    }

    /** Notes that this process flushes the changes that it records. */
    void noteFlusher() {
        json.noteConsumer();
    }

    T read(byte[] value) throws IOException {
        return json.read(value);
    }

    UnreadableChanges unreadable() {
        return unreadable;
    }

    /**
     * Returns a pending change for a reader of the cache, without the properties that this instance does not know.
     *
     * @param value null if no change is pending
     * @return null if there is no change, or it is of another type
     */
    Lookup<T> serve(byte[] value) {
        try {
            return value == null ? null : new Lookup<>(json.readKnownProperties(value), Lookup.Source.HIT);
        } catch (IOException e) {
            LOG.debug("cache \"{}\" cannot serve a pending change: {}", cache, e.getMessage());
            return null;
        }
    }

    /** As {@link #read}, and fails if the change was recorded as another type. */
    T readChecked(byte[] value) throws IOException {
        return json.readComplete(value, checked);
    }

    /**
     * A policy of the cache and the location of its changes.
     *
     * @param isEarlier whether it is a previous policy
     * @param leftAt    when the policy left this location, in ms since 1970, if that was before this process started; otherwise 0
     */
    record Site(String cache, CacheEntry policy, RedisConnection redis, boolean isEarlier, long leftAt) {
        private static final Duration AT_LEAST = Duration.ofMinutes(1);

        Partition partition(int number) {
            return Partition.of(redis, policy.keyPrefix(), cache, number);
        }

        Partition partitionOf(String key) {
            return partition(Partition.numberOf(key));
        }

        long mostPerPartition() {
            return (settings().maxPending() + Partition.COUNT - 1) / Partition.COUNT;
        }

        WriteBehind settings() {
            WriteBehind given = policy.writeBehind();
            if (given == null) {
                return LEFT_OVER;
            }
            return isEarlier
                    ? new WriteBehind(
                            LEFT_OVER.flushInterval(), given.batchSize(), given.maxPending(), given.maxAttempts())
                    : given;
        }

        boolean isEmpty() {
            for (int i = 0; i < Partition.COUNT; i++) {
                if (partition(i).content().pending() > 0) {
                    return false;
                }
            }
            return true;
        }

        /** Notes that this process writes changes here, even if the location has changed. */
        void noteUnfinished() {
            redis.noteUnfinished(policy.keyPrefix(), AT_LEAST);
        }

        /** Whether both are the same location, whatever the address of the Redis. */
        boolean isAt(Site other) {
            return redis.current() == other.redis.current()
                    && policy.keyPrefix().equals(other.policy.keyPrefix());
        }
    }

    /** The location for new changes; null without the cache or with another strategy. */
    @SuppressWarnings("ReferenceEquality")
    Site siteOfNew() {
        ActivePolicy active = policies.current();
        if (active == withoutWriteBehind) {
            return null;
        }
        CacheEntry policy =
                active.document() == null ? null : active.document().caches().get(cache);
        if (policy == null || policy.strategy() != Strategy.WriteBehind) {
            withoutWriteBehind = active;
            return null;
        }
        return new Site(cache, policy, active.redis(policy.cluster()), false, 0);
    }

    /** Previous locations with pending changes; mostly none. */
    List<Site> earlierSites() {
        return earlier.sites(cache, policies.current());
    }

    /**
     * The current location, also after the cache got another strategy.
     *
     * @throws UnknownPolicyException if the document does not hold the cache
     */
    Site site() {
        ActivePolicy active = policies.current();
        CacheEntry policy = active.cache(cache);
        return new Site(cache, policy, active.redis(policy.cluster()), false, 0);
    }

    /** All locations, the oldest first; the last is {@link #site}. */
    List<Site> sites() {
        Site present = site();
        List<Site> sites = new ArrayList<>(earlierSites());
        sites.removeIf(present::isAt);
        sites.add(present);
        return sites;
    }

    /**
     * Returns whether the origin may have newer values than a partition of a previous location. A flusher before 1.2.0 that
     * starts after a move ignores that location, and nothing records which keys it has written.
     */
    boolean isOvertaken(Site site, int number) {
        return site.leftAt() > 0
                && sites().stream()
                        .dropWhile(other -> !other.isAt(site))
                        .skip(1)
                        .anyMatch(later -> later.partition(number).olderFlusherAt() >= site.leftAt());
    }

    ChangeRecorder<T> recorder() {
        return new ChangeRecorder<>(cache, json, this::isOvertaken);
    }
}
