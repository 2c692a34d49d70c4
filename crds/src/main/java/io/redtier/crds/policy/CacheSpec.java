package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.ClusterRef;
import io.redtier.crds.Durations;
import lombok.Data;

/** One cache. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "self.strategy != 'WriteThrough' || !has(self.invalidation) || self.invalidation == 'Update'",
        message = "strategy WriteThrough caches the values that it writes, so invalidation cannot be Delete; remove "
                + "invalidation, or set strategy: CacheAside",
        fieldPath = ".invalidation")
@ValidationRule(
        value = "self.strategy != 'RefreshAhead' || has(self.refreshAhead)",
        message =
                "strategy RefreshAhead requires refreshAhead.threshold; set it, for example refreshAhead: {threshold: 5m}",
        fieldPath = ".strategy")
@ValidationRule(
        value = "!has(self.refreshAhead) || self.strategy == 'RefreshAhead'",
        message =
                "refreshAhead applies only to strategy RefreshAhead; remove refreshAhead, or set strategy: RefreshAhead",
        fieldPath = ".refreshAhead")
@ValidationRule(
        value =
                "!has(self.refreshAhead) || !self.refreshAhead.threshold.matches('" + Durations.PATTERN
                        + "') || !self.ttl.matches('" + Durations.PATTERN
                        + "') || duration(self.refreshAhead.threshold) + duration(self.refreshAhead.threshold) <= duration(self.ttl)",
        message = "refreshAhead.threshold must be at most half of ttl",
        messageExpression =
                "'threshold ' + self.refreshAhead.threshold + ' is more than half of ttl ' + self.ttl + ', so values "
                        + "would be reloaded constantly; use at most half of ttl'",
        fieldPath = ".refreshAhead.threshold")
@ValidationRule(
        value = "self.onRedisFailure.mode != 'ServeStale' || (has(self.nearCache) && self.nearCache.enabled)",
        message =
                "mode ServeStale serves values from the near cache, which is not enabled; set nearCache: {enabled: true},"
                        + " or mode: Bypass",
        fieldPath = ".onRedisFailure.mode")
@ValidationRule(
        value = "!has(self.writeBehind) || (has(self.strategy) && self.strategy == 'WriteBehind')",
        message = "writeBehind applies only to strategy WriteBehind; remove writeBehind, or set strategy: WriteBehind",
        fieldPath = ".writeBehind")
@ValidationRule(
        value =
                "!has(self.readFrom) || self.readFrom != 'PreferReplica' || !has(self.nearCache) || !self.nearCache.enabled",
        message =
                "nearCache would keep stale values read from a lagging replica; set readFrom: Primary, or remove nearCache",
        fieldPath = ".readFrom")
@ValidationRule(
        value = "!has(self.http) || self.strategy in ['CacheAside', 'RefreshAhead']",
        message = "http caches responses, which the app never writes, so write strategies do not apply; set strategy: "
                + "CacheAside or RefreshAhead, or remove http",
        fieldPath = ".http")
@ValidationRule(
        value = "!has(self.http) || self.storage.format == 'Json'",
        message = "http caches whole responses, which cannot be stored as a Hash; set storage: {format: Json}",
        fieldPath = ".storage.format")
@ValidationRule(
        value = "has(self.http) || !has(self.tags) || !has(self.tags.forwardHeaders) || !self.tags.forwardHeaders",
        message = "tags.forwardHeaders applies only to a cache of HTTP responses; remove it, or set http",
        fieldPath = ".tags.forwardHeaders")
@ValidationRule(
        value = "!has(self.staleIfError) || !self.staleIfError.freshFor.matches('" + Durations.PATTERN
                + "') || !self.ttl.matches('" + Durations.PATTERN
                + "') || duration(self.staleIfError.freshFor) < duration(self.ttl)",
        message =
                "staleIfError.freshFor must be shorter than ttl, which also ends stale values; lower freshFor, or raise ttl",
        fieldPath = ".staleIfError.freshFor")
@ValidationRule(
        value = "!has(self.staleIfError) || !has(self.http)",
        message = "staleIfError does not apply to HTTP responses; remove it, and send Cache-Control: stale-if-error",
        fieldPath = ".staleIfError")
@ValidationRule(
        value =
                "!has(self.staleIfError) || (self.strategy in ['CacheAside', 'WriteThrough'] && self.stampedeProtection.mode != 'Probabilistic')",
        message =
                "staleIfError requires strategy CacheAside or WriteThrough, and stampedeProtection.mode Lock or None; change them, or remove staleIfError",
        fieldPath = ".staleIfError")
@ValidationRule(
        value = "!has(self.onlyCopy) || !self.onlyCopy || (self.onRedisFailure.mode != 'ServeStale'"
                + " && (!has(self.onRedisFailure.purgeOnOverflow) || !self.onRedisFailure.purgeOnOverflow))",
        message =
                "onlyCopy conflicts with mode ServeStale and with purgeOnOverflow; remove onRedisFailure, or remove onlyCopy",
        fieldPath = ".onRedisFailure")
@ValidationRule(
        value = "!has(self.onlyCopy) || !self.onlyCopy || self.ttlJitterPercent in [0, 10]",
        message = "onlyCopy keeps each value for its whole ttl; remove ttlJitterPercent, or remove onlyCopy",
        fieldPath = ".ttlJitterPercent")
@ValidationRule(
        value = "!has(self.onlyCopy) || !self.onlyCopy || (!has(self.http) && !has(self.staleIfError)"
                + " && self.strategy != 'RefreshAhead' && self.stampedeProtection.mode != 'Probabilistic')",
        message =
                "http, staleIfError, strategy RefreshAhead and stampedeProtection.mode Probabilistic reload values from an origin; remove them, or remove onlyCopy",
        fieldPath = ".onlyCopy")
@Data
public class CacheSpec {

    @JsonPropertyDescription("The RedisCluster that stores this cache. Default: the policy's clusterRef.")
    private ClusterRef clusterRef;

    @JsonPropertyDescription(
            "CacheAside: read from the cache; on a miss, load the value and store it. WriteThrough: like CacheAside, "
                    + "and the application's changes are written to the source and then cached. RefreshAhead: like CacheAside, "
                    + "and a value that is read shortly before it expires is reloaded in the background. WriteBehind: like "
                    + "CacheAside, and a put is stored in Redis and written to the source later. WriteBehind requires a "
                    + "RedisCluster with memory.policy noeviction and persistence.mode AppendOnly. Default: CacheAside.")
    @Default("CacheAside")
    private CacheStrategy strategy;

    @JsonPropertyDescription("Time to live (TTL) of a cached value. Default: 1h.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(value = Durations.AT_LEAST_100MS, message = Durations.AT_LEAST_100MS_MESSAGE)
    @Default("1h")
    private String ttl;

    @JsonPropertyDescription(
            "Maximum percentage by which ttl is randomly shortened, so that values stored together do not expire "
                    + "together. With onlyCopy, 10 is treated as 0. Default: 10.")
    @Min(0)
    @Max(50)
    @Default("10")
    private Integer ttlJitterPercent;

    @JsonPropertyDescription(
            "Set to true if the values cannot be loaded again, as with sessions. The operator then never evicts them, they"
                    + " get their whole ttl, and calls fail while Redis is unreachable. Requires a Redis with the"
                    + " eviction policy noeviction. Default: false.")
    private Boolean onlyCopy;

    @JsonPropertyDescription(
            "How long the absence of a value is cached (negative caching). Default: absent values are not cached.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(value = Durations.AT_LEAST_100MS, message = Durations.AT_LEAST_100MS_MESSAGE)
    private String negativeTtl;

    @JsonPropertyDescription("When values are reloaded before they expire. Required for strategy RefreshAhead.")
    private RefreshAhead refreshAhead;

    @JsonPropertyDescription(
            "Protection against many callers loading the same missing value simultaneously (cache stampede).")
    @Default("{}")
    private StampedeProtection stampedeProtection;

    @JsonPropertyDescription(
            "Bounds the loads that each instance runs at a time, to protect the database when the cache does not help."
                    + " Default: no bound.")
    private LoadLimit loadLimit;

    @JsonPropertyDescription(
            "Reloads a value after freshFor, and serves the stored value until ttl while the origin fails."
                    + " Default: values are fresh until ttl.")
    private StaleIfError staleIfError;

    @JsonPropertyDescription("How values are stored.")
    @Default("{}")
    private CacheStorage storage;

    @JsonPropertyDescription("An in-memory cache in each process. Invalidations reach it through Redis. Default: none.")
    private NearCache nearCache;

    @JsonPropertyDescription(
            "Primary: reads go to the primary. PreferReplica: reads go to a replica that lags less than about 5 s "
                    + "behind the primary, so a read can return a stale value, even after an update or invalidation. On a miss "
                    + "at the replica, the value is looked up and loaded through the primary. Locks, rate limits and queues "
                    + "always use the primary. Default: Primary.")
    @Default("Primary")
    private ReadFrom readFrom;

    @JsonPropertyDescription("How the cache behaves while Redis is unreachable.")
    @Default("{}")
    private CacheFailure onRedisFailure;

    @JsonPropertyDescription(
            "Delete: a change deletes the cached value, and the next read loads it. Update: the new value is cached. "
                    + "Default: Delete, or Update with strategy WriteThrough, which allows only Update.")
    private Invalidation invalidation;

    @JsonPropertyDescription(
            "Preloads values when the application starts. One process loads the keys that the application provides. "
                    + "Default: none.")
    private WarmUp warmUp;

    @JsonPropertyDescription(
            "How changes are flushed to the source with strategy WriteBehind. Default: the defaults of the nested fields.")
    private WriteBehind writeBehind;

    @JsonPropertyDescription(
            "The HTTP responses that the sidecar stores in this cache, as far as their Cache-Control header allows. "
                    + "Default: none.")
    private HttpCaching http;

    @JsonPropertyDescription("Lets values carry tags. Invalidating a tag drops its values in all caches of the policy."
            + " Default: no tags.")
    private CacheTags tags;
}
