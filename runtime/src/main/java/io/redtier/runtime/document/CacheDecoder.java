package io.redtier.runtime.document;

import io.redtier.runtime.document.CacheEntry.Invalidation;
import io.redtier.runtime.document.CacheEntry.NearCache;
import io.redtier.runtime.document.CacheEntry.OnRedisFailure;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.document.CacheEntry.RefreshAhead;
import io.redtier.runtime.document.CacheEntry.StampedeProtection;
import io.redtier.runtime.document.CacheEntry.Storage;
import io.redtier.runtime.document.CacheEntry.Strategy;
import io.redtier.runtime.document.CacheEntry.WarmUp;
import io.redtier.runtime.document.CacheEntry.WriteBehind;
import io.redtier.runtime.document.HttpCaching.CacheMode;
import io.redtier.runtime.document.values.Durations;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** Decodes a cache of the policy document. Pure functions, apart from the errors they collect. */
final class CacheDecoder {
    private static final List<String> HTTP_METHODS = List.of("GET", "HEAD");
    /** A token of RFC 9110. */
    private static final Pattern PARAMETER = Pattern.compile("(?=.{1,64}$)[A-Za-z0-9_.~%:$-]*[*]?");

    private static final Pattern HEADER = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]{1,64}");

    private static final Pattern CLASS_NAME = Pattern.compile("[\\p{L}\\d_$.]+[.][\\p{L}\\d_$]+");
    private static final Duration MILLISECOND = Duration.ofMillis(1);

    private static final long MAX_ATTEMPTS = 100;
    private static final long MAX_BATCH = 10_000;
    private static final long MAX_LOADS = 100_000;
    private static final long MAX_PENDING = 10_000_000;

    private CacheDecoder() {}

    /** @param generated whether the document has a revision; its writer may have omitted {@code purgeOnOverflow: false} */
    static CacheEntry cache(DocumentNode node, String cluster, String keyPrefix, boolean generated) {
        Strategy strategy = node.constant("strategy", Strategy.class, Strategy.CacheAside);
        Duration ttl = node.duration("ttl", null, MILLISECOND);
        Storage storage = storage(node.object("storage"));
        NearCache nearCache = node.has("nearCache") ? nearCache(node.object("nearCache")) : null;
        StampedeProtection protection = stampedeProtection(node.object("stampedeProtection"));
        OnRedisFailure onRedisFailure = onRedisFailure(node, strategy, nearCache, generated);
        int jitter = (int) node.integer("ttlJitterPercent", 0L, 0, 100);
        return CacheEntry.builder(cluster, keyPrefix, ttl)
                .policy(node.optionalText("policy", ""))
                .strategy(strategy)
                .ttlJitterPercent(jitter)
                .negativeTtl(node.has("negativeTtl") ? node.duration("negativeTtl", null, MILLISECOND) : null)
                .refreshAhead(refreshAhead(node, strategy, ttl))
                .stampedeProtection(protection)
                .storage(storage)
                .nearCache(nearCache)
                .readFrom(readFrom(node, nearCache))
                .onRedisFailure(onRedisFailure)
                .invalidation(invalidation(node, strategy))
                .warmUp(node.has("warmUp") ? warmUp(node.object("warmUp")) : null)
                .writeBehind(writeBehind(node, strategy))
                .http(node.has("http") ? http(node, strategy, storage) : null)
                .suspended(node.bool("suspended", false))
                .tags(node.has("tags") ? tags(node) : null)
                .overBudget(
                        node.has("overBudget")
                                ? new OverBudget(node.object("overBudget").size("maxValueSize", 1L << 20))
                                : null)
                .loadLimit(node.has("loadLimit") ? loadLimit(node.object("loadLimit")) : null)
                .staleIfError(node.has("staleIfError") ? staleIfError(node, strategy, ttl, protection) : null)
                .onlyCopy(OnlyCopyDecoder.onlyCopy(node, strategy, protection, onRedisFailure, jitter))
                .build();
    }

    private static StaleIfError staleIfError(
            DocumentNode cache, Strategy strategy, Duration ttl, StampedeProtection protection) {
        if (cache.has("http")) {
            cache.error(
                    "staleIfError",
                    "does not apply to HTTP responses; remove it, and send Cache-Control: stale-if-error");
        }
        if ((strategy != Strategy.CacheAside && strategy != Strategy.WriteThrough)
                || protection.mode() == StampedeProtection.Mode.Probabilistic) {
            cache.error(
                    "staleIfError",
                    "requires strategy CacheAside or WriteThrough, and stampedeProtection.mode Lock or None;"
                            + " change them, or remove staleIfError");
        }
        DocumentNode node = cache.object("staleIfError");
        Duration freshFor = node.duration("freshFor", null, MILLISECOND);
        if (freshFor.compareTo(ttl) >= 0) {
            node.error("freshFor", "must be shorter than ttl, which also ends stale values; lower it, or raise ttl");
        }
        List<String> answers = node.texts("answers");
        if (!answers.stream().allMatch(CLASS_NAME.asMatchPredicate())) {
            node.error(
                    "answers", "must contain fully qualified class names; use for example java.lang.SecurityException");
        }
        return new StaleIfError(freshFor, node.duration("retryAfter", Duration.ofSeconds(5), MILLISECOND), answers);
    }

    private static LoadLimit loadLimit(DocumentNode node) {
        return new LoadLimit(
                (int) node.integer("maxConcurrent", null, 1, MAX_LOADS),
                (int) node.integer("maxQueued", (long) LoadLimit.DEFAULT_MAX_QUEUED, 0, MAX_LOADS),
                node.duration("queueTimeout", LoadLimit.DEFAULT_QUEUE_TIMEOUT, Duration.ofMillis(100)));
    }

    private static CacheEntry.Tags tags(DocumentNode cache) {
        DocumentNode node = cache.object("tags");
        boolean forwardHeaders = node.bool("forwardHeaders", false);
        if (forwardHeaders && !cache.has("http") && !cache.bool("suspended", false)) {
            node.error("forwardHeaders", "applies only to a cache of HTTP responses; remove it, or set http");
        }
        return new CacheEntry.Tags(node.bool("enabled", true), forwardHeaders);
    }

    private static RefreshAhead refreshAhead(DocumentNode node, Strategy strategy, Duration ttl) {
        boolean present = node.has("refreshAhead");
        if (present != (strategy == Strategy.RefreshAhead)) {
            node.error(
                    "refreshAhead",
                    present
                            ? "applies only to strategy RefreshAhead; remove it or change the strategy"
                            : "is required for strategy RefreshAhead; set it, for example to {\"threshold\": \"5m\"}");
        }
        if (!present) {
            return null;
        }
        DocumentNode refresh = node.object("refreshAhead");
        Duration threshold = refresh.duration("threshold", null, MILLISECOND);
        if (threshold.multipliedBy(2).compareTo(ttl) > 0) {
            refresh.error(
                    "threshold",
                    '"' + Durations.format(threshold)
                            + "\" is more than half of the ttl, so values would be refreshed constantly; use at most \""
                            + Durations.format(ttl.dividedBy(2)) + '"');
        }
        return new RefreshAhead(threshold);
    }

    private static NearCache nearCache(DocumentNode node) {
        return new NearCache(
                node.bool("enabled", true),
                (int) node.integer("maxEntries", 10_000L, 1, 10_000_000),
                node.duration("ttl", Duration.ofSeconds(30), MILLISECOND));
    }

    private static ReadFrom readFrom(DocumentNode node, NearCache nearCache) {
        ReadFrom readFrom = node.constant("readFrom", ReadFrom.class, ReadFrom.Primary);
        if (readFrom == ReadFrom.PreferReplica && nearCache != null && nearCache.enabled()) {
            node.error(
                    "readFrom",
                    "\"PreferReplica\" can return a stale value after an invalidation, and"
                            + " nearCache would keep that value; use \"Primary\", or remove nearCache");
        }
        return readFrom;
    }

    private static WarmUp warmUp(DocumentNode node) {
        return new WarmUp(node.bool("enabled", true), (int) node.integer("limit", 100L, 1, 100_000));
    }

    private static WriteBehind writeBehind(DocumentNode node, Strategy strategy) {
        if (strategy != Strategy.WriteBehind) {
            if (node.has("writeBehind")) {
                node.error(
                        "writeBehind",
                        "has no effect with strategy " + strategy + "; remove it, or set strategy to \"WriteBehind\"");
            }
            return null;
        }
        DocumentNode behind = node.object("writeBehind");
        return new WriteBehind(
                behind.duration("flushInterval", Duration.ofSeconds(5), MILLISECOND),
                (int) behind.integer("batchSize", 100L, 1, MAX_BATCH),
                behind.integer("maxPending", 100_000L, 1, MAX_PENDING),
                (int) behind.integer("maxAttempts", 5L, 1, MAX_ATTEMPTS));
    }

    private static OnRedisFailure onRedisFailure(
            DocumentNode cache, Strategy strategy, NearCache nearCache, boolean generated) {
        DocumentNode node = cache.object("onRedisFailure");
        OnRedisFailure.Mode mode = node.constant("mode", OnRedisFailure.Mode.class, OnRedisFailure.Mode.Bypass);
        boolean purge = node.bool("purgeOnOverflow", !generated && !CacheEntry.holdsOnlyCopy(mode, strategy));
        if (purge && mode == OnRedisFailure.Mode.Fail) {
            node.error("purgeOnOverflow", "has no effect with mode Fail; remove it or change the mode");
        }
        if (mode != OnRedisFailure.Mode.ServeStale) {
            if (node.has("staleFor")) {
                node.error("staleFor", "applies only to mode ServeStale; remove it or change the mode");
            }
            return new OnRedisFailure(mode, null, purge);
        }
        if (nearCache == null || !nearCache.enabled()) {
            node.error(
                    "mode",
                    "\"ServeStale\" serves values from the near cache, which is not enabled;"
                            + " set nearCache to {\"enabled\": true}, or use another mode");
        }
        return new OnRedisFailure(mode, node.duration("staleFor", Duration.ofMinutes(10), MILLISECOND), purge);
    }

    private static StampedeProtection stampedeProtection(DocumentNode node) {
        return new StampedeProtection(
                node.constant("mode", StampedeProtection.Mode.class, StampedeProtection.Mode.Lock),
                node.duration("lease", Duration.ofSeconds(10), MILLISECOND),
                node.duration("maxWait", Duration.ofSeconds(2), Duration.ZERO),
                node.positive("beta", 1.0));
    }

    private static Storage storage(DocumentNode node) {
        return new Storage(
                node.constant("format", Storage.Format.class, Storage.Format.Json),
                node.size("maxValueSize", 1L << 20),
                node.has("compressAbove") ? (Long) node.size("compressAbove", 0) : null);
    }

    private static Invalidation invalidation(DocumentNode node, Strategy strategy) {
        boolean through = strategy == Strategy.WriteThrough;
        Invalidation invalidation =
                node.constant("invalidation", Invalidation.class, through ? Invalidation.Update : Invalidation.Delete);
        if (through && invalidation == Invalidation.Delete) {
            node.error(
                    "invalidation",
                    "\"Delete\" conflicts with strategy WriteThrough, which caches every"
                            + " written value; remove it, or set strategy to CacheAside");
        }
        return invalidation;
    }

    private static HttpCaching http(DocumentNode cache, Strategy strategy, Storage storage) {
        if (strategy != Strategy.CacheAside && strategy != Strategy.RefreshAhead) {
            cache.error(
                    "http",
                    "caches HTTP responses, which the application never writes, so strategy " + strategy
                            + " does not apply; set strategy to \"CacheAside\" or \"RefreshAhead\"");
        }
        if (storage.format() == Storage.Format.Hash) {
            cache.error(
                    "http",
                    "caches HTTP responses, which have no individually readable"
                            + " fields; set storage to {\"format\": \"Json\"}");
        }
        DocumentNode node = cache.object("http");
        List<String> methods = node.has("methods") ? node.texts("methods") : HTTP_METHODS;
        if (!HTTP_METHODS.containsAll(methods) || !methods.contains("GET")) {
            node.error(
                    "methods",
                    methods + " is not supported: only GET and HEAD can be served from a"
                            + " cache; use [\"GET\"] or [\"GET\", \"HEAD\"]");
        }
        List<String> paths = node.texts("paths");
        if (paths.isEmpty()) {
            node.error("paths", "is empty; list at least one path, such as [\"/api/products/*\"]");
        }
        LimitDecoder.checkPaths(node, paths);
        List<String> vary = headerNames(node, "vary", "Accept-Language");
        CacheMode mode = node.has("cacheMode") ? node.constant("cacheMode", CacheMode.class, null) : null;
        return new HttpCaching(
                methods,
                paths,
                vary,
                mode,
                headerNames(node, "identityHeaders", "X-User-Id"),
                neutralHeaders(node),
                ignoredParameters(node),
                node.bool("ignoreReloads", false));
    }

    private static List<String> neutralHeaders(DocumentNode node) {
        List<String> names = headerNames(node, "neutralHeaders", "X-App-Version");
        if (names.stream()
                .anyMatch(name -> name.equalsIgnoreCase("Cookie") || name.equalsIgnoreCase("Authorization"))) {
            node.error(
                    "neutralHeaders",
                    "Cookie and Authorization cannot be neutral; send Cache-Control: public from the app instead");
        }
        return names;
    }

    private static List<String> ignoredParameters(DocumentNode node) {
        List<String> names = node.texts("ignoreQueryParameters");
        for (int i = 0; i < names.size(); i++) {
            if (!PARAMETER.matcher(names.get(i)).matches()) {
                node.error(
                        "ignoreQueryParameters[" + i + "]",
                        "\"" + names.get(i)
                                + "\" is not a parameter; use a name, such as fbclid, or a prefix that ends with *, such as utm_*");
            }
        }
        return names;
    }

    private static List<String> headerNames(DocumentNode node, String field, String example) {
        List<String> names = node.texts(field);
        for (int i = 0; i < names.size(); i++) {
            if (!HEADER.matcher(names.get(i)).matches()) {
                node.error(
                        field + "[" + i + "]",
                        '"' + names.get(i) + "\" is not a valid header name; use a name such as \"" + example + '"');
            }
        }
        return names;
    }
}
