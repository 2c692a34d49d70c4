package io.redtier.runtime.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import io.redtier.runtime.document.values.Sizes;
import java.time.Duration;
import org.jetbrains.annotations.ApiStatus;

/**
 * One cache of the policy document.
 *
 * @param cluster            name of an entry in {@code clusters}
 * @param policy             source policy, {@code <namespace>/<name>}
 * @param keyPrefix          the prefix of all Redis keys of this cache
 * @param strategy           {@link Strategy}
 * @param ttl                how long a value lives; above 0
 * @param ttlJitterPercent   0 to 100: a value's ttl is shortened by a random share of up to this many percent
 * @param negativeTtl        how long the absence of an item is cached, or null for no negative caching
 * @param refreshAhead       when values are refreshed before they expire; present only with the strategy
 *                           RefreshAhead
 * @param stampedeProtection what concurrent misses of one key do
 * @param storage            how values are stored
 * @param nearCache          the cache in the memory of each process, or null for none
 * @param readFrom           which node answers reads
 * @param onRedisFailure     what a read does while Redis is unreachable
 * @param invalidation       what a change of the origin does to the cached value
 * @param warmUp             the values to load when processes start, or null for none
 * @param writeBehind        how changes are written later; null unless that is the strategy
 * @param http               which responses of the app a sidecar caches here; null: none
 * @param suspended          whether every read goes to its loader; writes still remove the cached value
 * @param tags               whether values can carry tags; null if they cannot
 * @param overBudget         present while the namespace exceeds its memory budget, so that no new values are stored
 * @param loadLimit          bounds the concurrent loads of each instance; null for no bound
 * @param staleIfError       serves the last good value while the origin fails; null if values are fresh until their ttl
 * @param onlyCopy           whether the values have no origin, as with sessions; implies the mode Fail and no jitter
 */
public record CacheEntry(
        String cluster,
        String policy,
        String keyPrefix,
        Strategy strategy,
        Duration ttl,
        int ttlJitterPercent,
        Duration negativeTtl,
        @JsonInclude(JsonInclude.Include.NON_NULL) RefreshAhead refreshAhead,
        StampedeProtection stampedeProtection,
        Storage storage,
        @JsonInclude(JsonInclude.Include.NON_NULL) NearCache nearCache,
        ReadFrom readFrom,
        OnRedisFailure onRedisFailure,
        Invalidation invalidation,
        @JsonInclude(JsonInclude.Include.NON_NULL) WarmUp warmUp,
        @JsonInclude(JsonInclude.Include.NON_NULL) WriteBehind writeBehind,
        @JsonInclude(JsonInclude.Include.NON_NULL) HttpCaching http,
        // Omitted if false, so that existing documents keep their revision.
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean suspended,
        @JsonInclude(JsonInclude.Include.NON_NULL) Tags tags,
        @JsonInclude(JsonInclude.Include.NON_NULL) OverBudget overBudget,
        @JsonInclude(JsonInclude.Include.NON_NULL) LoadLimit loadLimit,
        @JsonInclude(JsonInclude.Include.NON_NULL) StaleIfError staleIfError,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean onlyCopy) {

    /** Gains a parameter with each new setting. Applications use {@link #builder}. */
    @ApiStatus.Internal
    public CacheEntry {}

    /** Returns a builder with the required settings. */
    public static CacheEntryBuilder builder(String cluster, String keyPrefix, Duration ttl) {
        return new CacheEntryBuilder().cluster(cluster).keyPrefix(keyPrefix).ttl(ttl);
    }

    /** Returns a builder with the settings of this cache. */
    public CacheEntryBuilder toBuilder() {
        return new CacheEntryBuilder(this);
    }

    /** Returns the same cache for other HTTP responses. */
    public CacheEntry withHttp(HttpCaching responses) {
        return toBuilder().http(responses).build();
    }

    /** Returns the same cache with other settings for tags. */
    public CacheEntry withTags(Tags settings) {
        return toBuilder().tags(settings).build();
    }

    /** Returns the {@code storage.maxValueSize} of the policy, also while the namespace exceeds its memory budget. */
    public long usualMaxValueSize() {
        return overBudget == null ? storage.maxValueSize() : overBudget.maxValueSize();
    }

    /** Returns whether values can carry tags. */
    public boolean hasTags() {
        return tags != null && tags.enabled();
    }

    /**
     * Settings for invalidation by tag.
     *
     * @param enabled        whether values can carry tags
     * @param forwardHeaders whether the sidecar passes {@code Cache-Tag} and {@code Surrogate-Key} on to its clients
     */
    public record Tags(boolean enabled, boolean forwardHeaders) {}

    /** When the origin is read and written. */
    public enum Strategy {
        /** Read the cache; on a miss load from the origin and store. */
        CacheAside,
        /** As CacheAside; a change is written to the origin and then to the cache. */
        WriteThrough,
        /** As CacheAside; a value that is read shortly before it expires is refreshed in the background. */
        RefreshAhead,
        /** As CacheAside; a put is recorded in Redis and written to the origin later. */
        WriteBehind
    }

    /** Whether values are kept in the memory of each process. */
    public boolean hasNearCache() {
        return nearCache != null && nearCache.enabled();
    }

    /** Whether values are loaded when processes start. */
    public boolean hasWarmUp() {
        return warmUp != null && warmUp.enabled();
    }

    /** Returns whether Redis may hold the only copy of the values, so that neither the reserve nor eviction applies. */
    public boolean holdsOnlyCopy() {
        return holdsOnlyCopy(onRedisFailure.mode(), strategy);
    }

    static boolean holdsOnlyCopy(OnRedisFailure.Mode mode, Strategy strategy) {
        return mode == OnRedisFailure.Mode.Fail || strategy == Strategy.WriteBehind;
    }

    /**
     * Values loaded when processes start.
     *
     * @param enabled whether there are any
     * @param limit   how many; 1 or above
     */
    public record WarmUp(boolean enabled, int limit) {}

    /**
     * When values are refreshed before they expire.
     *
     * @param threshold a value that is read with at most this ttl left is refreshed; at most half of the
     *                  ttl
     */
    public record RefreshAhead(Duration threshold) {}

    /**
     * Values kept in the memory of each process; Redis publishes invalidations.
     *
     * @param enabled    whether there is one
     * @param maxEntries how many values are kept; 1 or above
     * @param ttl        how long a value is served without asking Redis; above 0
     */
    public record NearCache(boolean enabled, int maxEntries, Duration ttl) {}

    /** Which node answers reads. */
    public enum ReadFrom {
        /** Always the primary. */
        Primary,
        /** A replica if one is close behind the primary, so that what is read may be a little old; else the primary. */
        PreferReplica
    }

    /** What a change of the origin does to the cached value. */
    public enum Invalidation {
        /** The value is deleted; the next read loads it. */
        Delete,
        /** The new value is cached. */
        Update
    }

    /**
     * What concurrent misses of one key do.
     *
     * @param mode    {@link Mode}
     * @param lease   how long one loader may work before another may start; above 0
     * @param maxWait how long others wait for its result before their instance loads the value itself; 0 or above
     * @param beta    eagerness of probabilistic early expiration; above 0
     */
    public record StampedeProtection(Mode mode, Duration lease, Duration maxWait, double beta) {
        /** How a stampede is prevented. */
        public enum Mode {
            /** One caller, over all processes, loads; the others wait. */
            Lock,
            /**
             * Values are refreshed before they expire, at random times that come earlier the longer a load takes;
             * every caller that misses loads.
             */
            Probabilistic,
            /** Every caller that misses loads. */
            None
        }
    }

    /**
     * How changes are written later.
     *
     * @param flushInterval a change waits at most about this long
     * @param batchSize     the maximum number of changes in a batch; 1 to 10000
     * @param maxPending    the maximum number of pending changes; each of eight partitions holds an eighth
     * @param maxAttempts   failures, while other changes succeed, after which a change is a dead letter; 1 to 100
     */
    public record WriteBehind(Duration flushInterval, int batchSize, long maxPending, int maxAttempts) {}

    /**
     * How values are stored.
     *
     * @param format        {@link Format}
     * @param maxValueSize  largest stored value in bytes; larger ones are served but not cached
     * @param compressAbove values above this many bytes are compressed; null: never
     */
    public record Storage(
            Format format,
            @JsonSerialize(using = Sizes.Serializer.class) long maxValueSize,
            @JsonSerialize(using = Sizes.Serializer.class) Long compressAbove) {
        /** Encoding of a value. */
        public enum Format {
            /** A Redis String that holds JSON. */
            Json,
            /** A Redis Hash with a field for each property of the value. */
            Hash
        }
    }

    /**
     * What a read does while Redis is unreachable.
     *
     * @param mode     {@link Mode}
     * @param staleFor how long after its near ttl a value is served; null unless the mode is ServeStale
     * @param purgeOnOverflow whether the cache is purged if an instance cannot remember all failed invalidations
     */
    public record OnRedisFailure(
            Mode mode,
            @JsonInclude(JsonInclude.Include.NON_NULL) Duration staleFor,
            boolean purgeOnOverflow) {
        /** Creates the settings of a cache that is not purged on overflow. */
        public OnRedisFailure(Mode mode, Duration staleFor) {
            this(mode, staleFor, false);
        }

        /** The behavior of reads while Redis is unavailable. */
        public enum Mode {
            /** The loader is called, and its value is not stored. */
            Bypass,
            /** What the near cache still has is served, else the loader is called. */
            ServeStale,
            /** The read fails with an exception. */
            Fail
        }
    }
}
