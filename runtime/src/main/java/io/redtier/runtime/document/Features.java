package io.redtier.runtime.document;

import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Names the policy features that were added after version 0.2.0. Instances report the features that they support, and
 * the operator names the instances that lack a feature that a policy uses. The names are part of the stored formats.
 */
public final class Features {
    /** A limit uses a verified JWT. */
    public static final String JWT = "jwt";

    /** A limit has a secret key part. */
    public static final String SECRET_KEYS = "secretKeys";

    /** A cache has tags. */
    public static final String TAGS = "tags";

    /** A limit has plans or overrides. */
    public static final String PLANS = "plans";

    /** A limit has the algorithm CalendarWindow. */
    public static final String CALENDAR = "calendar";

    /** A limit has the algorithm Concurrency. */
    public static final String CONCURRENCY = "concurrency";

    /** A limit charges the cost that responses report. */
    public static final String RESPONSE_COST = "responseCost";

    /** A limit excludes paths. */
    public static final String NOT_PATHS = "notPaths";

    /** A limit counts only some response statuses. */
    public static final String STATUSES = "statuses";

    /** A limit applies only to checks by name. */
    public static final String BY_NAME_ONLY = "byNameOnly";

    /** A cache of responses lists identity headers. */
    public static final String IDENTITY_HEADERS = "identityHeaders";

    /** A queue keeps another number of dead letters than the default. */
    public static final String MAX_DEAD_LETTERS = "maxDeadLetters";

    /** A queue is paused. */
    public static final String PAUSED = "paused";

    /** A queue has a rate. */
    public static final String QUEUE_RATE = "queueRate";

    /** A cache bounds its concurrent loads. */
    public static final String LOAD_LIMIT = "loadLimit";

    /** A cache serves stale values while its origin fails. */
    public static final String STALE_IF_ERROR = "staleIfError";

    /** A cache is purged if too many invalidations are pending. */
    public static final String PURGE_ON_OVERFLOW = "purgeOnOverflow";

    /** The instance can record traffic for {@code kubectl redtier advise}. */
    public static final String RECORDING = "recording";

    /** The features that this version implements. */
    public static final Set<String> SUPPORTED = Set.of(
            TAGS,
            JWT,
            SECRET_KEYS,
            PLANS,
            CALENDAR,
            CONCURRENCY,
            RESPONSE_COST,
            NOT_PATHS,
            STATUSES,
            BY_NAME_ONLY,
            IDENTITY_HEADERS,
            MAX_DEAD_LETTERS,
            PAUSED,
            QUEUE_RATE,
            LOAD_LIMIT,
            STALE_IF_ERROR,
            PURGE_ON_OVERFLOW,
            RECORDING);

    private Features() {}

    /** Returns the features that a limit uses. An instance that lacks one of them does not apply the limit. */
    public static SortedSet<String> of(LimitEntry limit) {
        SortedSet<String> used = new TreeSet<>();
        if (limit.usesToken()) {
            used.add(JWT);
        }
        if (limit.key().stream().anyMatch(LimitEntry.KeyPart::secret)) {
            used.add(SECRET_KEYS);
        }
        if (limit.hasSeveralRates()) {
            used.add(PLANS);
        }
        if (limit.algorithm() == LimitEntry.Algorithm.CalendarWindow) {
            used.add(CALENDAR);
        }
        if (limit.algorithm() == LimitEntry.Algorithm.Concurrency) {
            used.add(CONCURRENCY);
        }
        if (limit.responseCost() != null) {
            used.add(RESPONSE_COST);
        }
        if (!limit.when().notPaths().isEmpty()) {
            used.add(NOT_PATHS);
        }
        if (!limit.when().statuses().isEmpty()) {
            used.add(STATUSES);
        }
        if (limit.when().byNameOnly()) {
            used.add(BY_NAME_ONLY);
        }
        return used;
    }

    /** Returns the features that a queue uses. An instance that lacks one of them ignores that setting. */
    public static SortedSet<String> of(QueueEntry queue) {
        SortedSet<String> used = new TreeSet<>();
        if (queue.maxDeadLetters() != QueueEntry.DEFAULT_MAX_DEAD_LETTERS) {
            used.add(MAX_DEAD_LETTERS);
        }
        if (queue.paused()) {
            used.add(PAUSED);
        }
        if (queue.rate() != null) {
            used.add(QUEUE_RATE);
        }
        return used;
    }

    /** Returns the features that a cache uses. An instance that lacks one of them uses the cache without it. */
    public static SortedSet<String> of(CacheEntry cache) {
        SortedSet<String> used = new TreeSet<>();
        if (cache.hasTags()) {
            used.add(TAGS);
        }
        if (cache.http() != null && !cache.http().identityHeaders().isEmpty()) {
            used.add(IDENTITY_HEADERS);
        }
        if (cache.loadLimit() != null) {
            used.add(LOAD_LIMIT);
        }
        if (cache.staleIfError() != null) {
            used.add(STALE_IF_ERROR);
        }
        if (cache.onRedisFailure().purgeOnOverflow()) {
            used.add(PURGE_ON_OVERFLOW);
        }
        return used;
    }
}
