package io.redtier.quarkus.config;

import io.quarkus.runtime.annotations.ConfigGroup;
import io.quarkus.runtime.annotations.ConfigPhase;
import io.quarkus.runtime.annotations.ConfigRoot;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithName;
import io.smallrye.config.WithParentName;
import java.util.Map;
import java.util.Optional;

/** Limits that apply while no policy document is mounted. */
@ConfigMapping(prefix = "redtier.limits")
@ConfigRoot(phase = ConfigPhase.RUN_TIME)
public interface DeclaredLimits {
    /** Limits by name. */
    @WithParentName
    Map<String, Entry> byName();

    /** A rate limit that the application's properties declare. */
    @ConfigGroup
    interface Entry {
        /** Prefix of the limit's keys in Redis; by default derived from redtier.redis.key-prefix. */
        Optional<String> keyPrefix();

        /** Algorithm: FixedWindow, SlidingWindowLog, SlidingWindowCounter, TokenBucket, LeakyBucket, CalendarWindow or Concurrency. Required. */
        Optional<String> algorithm();

        /** Requests per window. Required. */
        @WithName("rate.limit")
        Optional<Long> rateLimit();

        /** Length of the window, such as 1m. Required, except for CalendarWindow and Concurrency. */
        @WithName("rate.window")
        Optional<String> rateWindow();

        /** With TokenBucket: the maximum number of requests in a burst. */
        @WithName("rate.burst")
        Optional<Long> rateBurst();

        /** With LeakyBucket: how many requests may wait. */
        @WithName("rate.queue-size")
        Optional<Long> rateQueueSize();

        /** Request attributes that identify a client, separated by commas, such as ClientIp or Header:X-User-Id. Required. */
        Optional<String> key();

        /** Enforce, or Shadow to count without rejecting. */
        Optional<String> mode();

        /** Paths that the limit applies to, separated by commas. */
        @WithName("when.paths")
        Optional<String> whenPaths();

        /** Paths that are exempt, separated by commas. */
        @WithName("when.not-paths")
        Optional<String> whenNotPaths();

        /** Response statuses that count, separated by commas. Other responses are refunded. */
        @WithName("when.statuses")
        Optional<String> whenStatuses();

        /** Whether the limit applies only where the code names it. */
        @WithName("when.by-name-only")
        Optional<Boolean> whenByNameOnly();

        /** HTTP methods that the limit applies to, separated by commas. */
        @WithName("when.methods")
        Optional<String> whenMethods();

        /** Headers that a request must have, as name or name:value, separated by commas. */
        @WithName("when.headers")
        Optional<String> whenHeaders();

        /** Networks that the limit applies to, separated by commas. */
        @WithName("when.client-cidrs")
        Optional<String> whenClientCidrs();

        /** Networks that are exempt, separated by commas. */
        @WithName("when.not-client-cidrs")
        Optional<String> whenNotClientCidrs();

        /** Number of units that one request consumes. */
        Optional<Long> cost();

        /** HTTP status of a rejection. */
        @WithName("response.status")
        Optional<Integer> responseStatus();

        /** Rate limit response headers: Draft, Legacy or None. */
        @WithName("response.headers")
        Optional<String> responseHeaders();

        /** Behavior while Redis is unavailable: Allow, Deny or LocalShare. */
        Optional<String> onRedisFailure();

        /** Where the plan of a request comes from: Header, which is read only from trusted proxies. */
        @WithName("plans.from")
        Optional<String> plansFrom();

        /** The header that names the plan. */
        @WithName("plans.name")
        Optional<String> plansName();

        /** Plans as name:limit, separated by commas, such as free:100,pro:1000. */
        @WithName("plans.rates")
        Optional<String> plansRates();

        /** Overrides as subject:plan or subject::limit, separated by commas. */
        Optional<String> overrides();

        /** With CalendarWindow: Day or Month. */
        @WithName("calendar.period")
        Optional<String> calendarPeriod();

        /** With CalendarWindow: an IANA time zone; UTC by default. */
        @WithName("calendar.time-zone")
        Optional<String> calendarTimeZone();

        /** With Concurrency: how long a permit lasts without renewal; 15s by default. */
        Optional<String> lease();

        /** The response header in which endpoints report the cost of a request. */
        @WithName("response-cost.header")
        Optional<String> responseCostHeader();

        /** Enables reserved tokens for busy subjects: the largest batch, in percent of what a subject has left. */
        @WithName("reservation.percent")
        Optional<String> reservationPercent();
    }
}
