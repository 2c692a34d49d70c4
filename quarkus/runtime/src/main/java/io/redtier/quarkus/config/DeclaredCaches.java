package io.redtier.quarkus.config;

import io.quarkus.runtime.annotations.ConfigGroup;
import io.quarkus.runtime.annotations.ConfigPhase;
import io.quarkus.runtime.annotations.ConfigRoot;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithName;
import io.smallrye.config.WithParentName;
import java.util.Map;
import java.util.Optional;

/** Caches that apply while no policy document is mounted. */
@ConfigMapping(prefix = "redtier.caches")
@ConfigRoot(phase = ConfigPhase.RUN_TIME)
public interface DeclaredCaches {
    /** Caches by name. */
    @WithParentName
    Map<String, Entry> byName();

    /** A cache that the application's properties declare. */
    @ConfigGroup
    interface Entry {
        /** Prefix of the cache's keys in Redis; by default derived from redtier.redis.key-prefix. */
        Optional<String> keyPrefix();

        /** How long a value is kept, such as 1h. Required. */
        Optional<String> ttl();

        /** Caching strategy: CacheAside, WriteThrough, RefreshAhead or WriteBehind. */
        Optional<String> strategy();

        /** Shortens each TTL by a random share of up to this percentage. */
        Optional<Integer> ttlJitterPercent();

        /** How long a null result is kept; by default not at all. */
        Optional<String> negativeTtl();

        /** With RefreshAhead: the remaining TTL at which a value is loaded again. */
        @WithName("refresh-ahead.threshold")
        Optional<String> refreshAheadThreshold();

        /** Stampede protection: Lock, Probabilistic or None. */
        @WithName("stampede-protection.mode")
        Optional<String> stampedeProtectionMode();

        /** How long one caller may load a value while others wait. */
        @WithName("stampede-protection.lease")
        Optional<String> stampedeProtectionLease();

        /** How long a caller waits for another caller's load. */
        @WithName("stampede-protection.max-wait")
        Optional<String> stampedeProtectionMaxWait();

        /** With Probabilistic: higher values refresh earlier. */
        @WithName("stampede-protection.beta")
        Optional<Double> stampedeProtectionBeta();

        /** How many loads this process runs at a time; by default any number. */
        @WithName("load-limit.max-concurrent")
        Optional<Integer> loadLimitMaxConcurrent();

        /** How many further loads wait. */
        @WithName("load-limit.max-queued")
        Optional<Integer> loadLimitMaxQueued();

        /** How long a load waits before its callers are rejected. */
        @WithName("load-limit.queue-timeout")
        Optional<String> loadLimitQueueTimeout();

        /** How long a value is fresh. Afterwards it is reloaded, and served only while the origin fails. */
        @WithName("stale-if-error.fresh-for")
        Optional<String> staleIfErrorFreshFor();

        /** How long a stale value is not reloaded after a failure. */
        @WithName("stale-if-error.retry-after")
        Optional<String> staleIfErrorRetryAfter();

        /** Comma-separated class names of exceptions that reach the caller and remove the stored value. */
        @WithName("stale-if-error.answers")
        Optional<String> staleIfErrorAnswers();

        /** Storage format: Json or Hash. */
        @WithName("storage.format")
        Optional<String> storageFormat();

        /** Maximum size of a cached value, such as 1Mi. Larger values are not cached. */
        @WithName("storage.max-value-size")
        Optional<String> storageMaxValueSize();

        /** Size above which values are compressed, such as 4Ki. */
        @WithName("storage.compress-above")
        Optional<String> storageCompressAbove();

        /** Whether values are also kept in this process. */
        @WithName("near-cache.enabled")
        Optional<Boolean> nearCacheEnabled();

        /** How many values this process keeps. */
        @WithName("near-cache.max-entries")
        Optional<Integer> nearCacheMaxEntries();

        /** How long this process keeps a value. */
        @WithName("near-cache.ttl")
        Optional<String> nearCacheTtl();

        /** Which Redis node serves reads: Primary or PreferReplica. */
        Optional<String> readFrom();

        /** Behavior while Redis is unavailable: Bypass, ServeStale or Fail. */
        @WithName("on-redis-failure.mode")
        Optional<String> onRedisFailureMode();

        /** With ServeStale: how long after its TTL a value is served. */
        @WithName("on-redis-failure.stale-for")
        Optional<String> onRedisFailureStaleFor();

        /** Whether the cache is purged if more invalidations fail than this process can remember. */
        @WithName("on-redis-failure.purge-on-overflow")
        Optional<Boolean> onRedisFailurePurgeOnOverflow();

        /** What a write through the library does with the cached value: Delete or Update. */
        Optional<String> invalidation();

        /** Whether warmUp of the library loads values. */
        @WithName("warm-up.enabled")
        Optional<Boolean> warmUpEnabled();

        /** How many values warmUp loads. */
        @WithName("warm-up.limit")
        Optional<Integer> warmUpLimit();

        /** How often pending changes are written. */
        @WithName("write-behind.flush-interval")
        Optional<String> writeBehindFlushInterval();

        /** How many changes are written together. */
        @WithName("write-behind.batch-size")
        Optional<Integer> writeBehindBatchSize();

        /** How many changes may be pending. */
        @WithName("write-behind.max-pending")
        Optional<Long> writeBehindMaxPending();

        /** After how many failures a change becomes a dead letter. */
        @WithName("write-behind.max-attempts")
        Optional<Integer> writeBehindMaxAttempts();

        /** Whether values can carry tags. */
        @WithName("tags.enabled")
        Optional<Boolean> tagsEnabled();

        /** Whether reads bypass the cache. */
        Optional<Boolean> suspended();
    }
}
