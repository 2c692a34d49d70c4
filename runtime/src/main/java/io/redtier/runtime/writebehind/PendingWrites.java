package io.redtier.runtime.writebehind;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.UnknownPolicyException;
import io.redtier.runtime.WriteBehindFullException;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.Strategy;
import io.redtier.runtime.document.CacheEntry.WriteBehind;
import io.redtier.runtime.json.PayloadFormat;
import io.redtier.runtime.json.PayloadJson;
import io.redtier.runtime.json.WholeJson;
import io.redtier.runtime.mask.Masks;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.redis.BatchLimits;
import io.redtier.runtime.redis.KeyLength;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.ScriptBatch;
import io.redtier.runtime.writebehind.Partition.Append;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records and finds the pending changes of one cache, in current and previous locations. Thread-safe. */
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

    /**
     * Records changes in batches, after it has checked them all. Stops after a batch that has not found enough room.
     *
     * @param recorded gets the keys of each batch that may have been recorded, also before a failure
     */
    void append(Site site, Map<String, ? extends T> values, Consumer<List<String>> recorded) {
        List<Map.Entry<String, byte[]>> changes = new ArrayList<>(values.size());
        values.forEach((key, value) -> changes.add(Map.entry(key(key), written(site, key, value))));
        for (List<Map.Entry<String, byte[]>> batch : batches(changes)) {
            Collection<List<Map.Entry<String, byte[]>>> byPartition = batch.stream()
                    .collect(Collectors.groupingBy(change -> Partition.numberOf(change.getKey())))
                    .values();
            List<Append> results = send(site, List.copyOf(byPartition), false, recorded);
            if (results.contains(Append.TOO_MANY_DEAD)) {
                throw WriteBehindFullException.ofDeadLetters(
                        cache, site.settings().maxPending());
            }
            if (results.contains(Append.FULL) || results.contains(Append.PARTLY_NOTED)) {
                throw new WriteBehindFullException(cache, site.settings().maxPending());
            }
        }
    }

    /**
     * Replaces the pending changes of the same keys, where there are any.
     *
     * @param recorded as of {@link #append}
     */
    void replace(Site site, Map<String, ? extends T> values, Consumer<List<String>> recorded) {
        Map<Integer, Boolean> overtaken = new HashMap<>();
        List<Map.Entry<String, byte[]>> changes = new ArrayList<>(values.size());
        values.forEach((key, value) -> {
            if (!overtaken.computeIfAbsent(Partition.numberOf(key(key)), number -> isOvertaken(site, number))) {
                // Without limits on number and size: it replaces another change, and the current policy does not limit
                // it.
                changes.add(Map.entry(key, json.write(value)));
            }
        });
        for (List<Map.Entry<String, byte[]>> batch : batches(changes)) {
            send(site, batch.stream().map(List::of).toList(), true, recorded);
        }
    }

    private static List<List<Map.Entry<String, byte[]>>> batches(List<Map.Entry<String, byte[]>> changes) {
        return BatchLimits.split(changes, change -> change.getValue().length);
    }

    /** Records groups of changes in one round trip. The keys of a group belong to one partition. */
    private static List<Append> send(
            Site site,
            List<List<Map.Entry<String, byte[]>>> groups,
            boolean replaces,
            Consumer<List<String>> recorded) {
        long most = replaces ? Long.MAX_VALUE : site.mostPerPartition();
        List<ScriptBatch.Call> calls = groups.stream()
                .map(group -> site.partitionOf(group.getFirst().getKey()).appendCall(group, most, replaces))
                .toList();
        List<Append> results;
        try {
            results = Partition.append(site.redis(), calls);
        } catch (RedisUnavailableException e) {
            if (calls.size() > 1) {
                // The other calls may have succeeded.
                recorded.accept(groups.stream()
                        .flatMap(List::stream)
                        .map(Map.Entry::getKey)
                        .toList());
            }
            throw e;
        }
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < groups.size(); i++) {
            if (results.get(i) == Append.NOTED || results.get(i) == Append.PARTLY_NOTED) {
                groups.get(i).forEach(change -> keys.add(change.getKey()));
            }
        }
        if (!keys.isEmpty()) {
            recorded.accept(keys);
        }
        return results;
    }

    private String key(String key) {
        KeyLength.check("cache", cache, key);
        return key;
    }

    private byte[] written(Site site, String key, T value) {
        byte[] written = json.write(value);
        long largest = site.policy().storage().maxValueSize();
        if (written.length > largest) {
            throw new IllegalArgumentException(
                    "the value of key \"" + Masks.text(key) + "\" for cache \"" + cache + "\" is "
                            + written.length + " bytes as JSON, but the maximum is " + largest
                            + "; make the value smaller or increase storage.maxValueSize");
        }
        return written;
    }
}
