package io.redtier.runtime.limit;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.identity.Identity;
import io.redtier.runtime.identity.TokenResult;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptCall;
import io.redtier.runtime.redis.script.ScriptMerge;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * A limit with everything precomputed that all its requests share: the end of its keys and its script argument.
 * Immutable.
 */
final class PreparedLimit {
    static final Script LIMITS = Script.load("memory", "limits");
    private static final ScriptMerge ANY_KEY = new LimitMerge(LIMITS, null);
    private static final byte[] NOTHING = {};
    /** Tells {@code limits.lua} that a subject may change to a slower plan. */
    private static final byte[] HAS_PLANS = new byte[Double.BYTES];

    private final String name;
    private final LimitEntry policy;
    private final String way;
    private final List<PathPattern> paths;
    /** Null unless the limit excludes paths. The copies for plans match no requests, so they have none. */
    private final List<PathPattern> notPaths;
    /** Null unless the limit is a calendar quota. */
    private final CalendarPeriods periods;
    /** The numbers after the place in the script's argument; null if there are none, or if they vary. */
    private final byte[] further;
    /** Null unless the limit has plans or overrides. */
    private final PlanRates rates;

    /** Null unless the limit rejects requests without a valid token. */
    private final PreparedLimit tokenRejection;

    /** Replaces {@link #tokenRejection} while the token's issuer has no keys. */
    private final PreparedLimit missingKeysRejection;

    private final long batchUseNanos;
    private final byte[] argument;
    private final List<byte[]> countArguments;

    /** Prepares a limit without a clock. A calendar quota then learns the time from the first reply of Redis. */
    PreparedLimit(String name, LimitEntry policy) {
        this(name, policy, () -> 0);
    }

    /** @param clock the local time in ms since 1970, from which calendar quotas estimate the time of Redis */
    PreparedLimit(String name, LimitEntry policy, LongSupplier clock) {
        this(
                name,
                policy,
                LimitKey.paths(policy),
                policy.calendar() == null ? null : new CalendarPeriods(policy.calendar(), clock),
                null);
    }

    private PreparedLimit(
            String name, LimitEntry policy, List<PathPattern> paths, CalendarPeriods periods, byte[] further) {
        this.name = name;
        this.policy = policy;
        this.way = way(policy);
        this.paths = paths;
        this.notPaths = further != null || policy.when().notPaths().isEmpty()
                ? null
                : policy.when().notPaths().stream().map(PathPattern::of).toList();
        this.periods = periods;
        this.further = further;
        this.batchUseNanos = TokenBatch.useNanos(policy);
        this.argument = LimitArgument.of(policy, bounded(policy.cost()));
        this.countArguments = List.of(
                LimitCall.Mode.COUNT.argument(), further == null ? argument : LimitArgument.with(argument, 0, further));
        this.rates = policy.hasSeveralRates()
                ? new PlanRates(
                        policy, rate -> new PreparedLimit(name, policy.withOnlyRate(rate), paths, periods, HAS_PLANS))
                : null;
        this.tokenRejection = further == null && policy.rejectsInvalidTokens()
                ? new PreparedLimit(name, TokenRequirement.rejection(policy, TokenRequirement.UNAUTHORIZED))
                : null;
        this.missingKeysRejection = tokenRejection == null
                ? null
                : new PreparedLimit(
                        name, TokenRequirement.rejection(policy, LimitEntry.Response.ISSUER_KEYS_UNAVAILABLE));
    }

    String name() {
        return name;
    }

    LimitEntry policy() {
        return policy;
    }

    List<PathPattern> paths() {
        return paths;
    }

    /** Returns the call that rejects a request for its token. */
    LimitCall rejectToken(String subject, TokenResult result) {
        return new LimitCall(
                result == TokenResult.KEYS_UNAVAILABLE ? missingKeysRejection : tokenRejection, subject, 1);
    }

    /** Returns the call that counts a request to which this limit applies. */
    LimitCall call(String subject, RequestAttributes request, Identity identity) {
        return new LimitCall(
                rates == null ? this : rates.select(subject, rates.planOf(request, identity)), subject, policy.cost());
    }

    /** Returns this limit with the rate of a subject's override, or else of the plan, which may be null. */
    PreparedLimit select(String subject, String plan) {
        return rates == null ? this : rates.select(subject, plan);
    }

    /** Returns this limit with the rate of an earlier decision. If no plan has that rate now, another rate stands in. */
    PreparedLimit withRate(LimitEntry.Rate rate) {
        PreparedLimit same = rates == null ? this : rates.withRate(rate);
        return same == null ? anyCounting() : same;
    }

    /** Returns this limit with a rate that has a counter, if there is such a rate. */
    PreparedLimit anyCounting() {
        return rates == null ? this : rates.anyCounting();
    }

    /** Returns for how long reserved tokens may be used, or 0 if the limit reserves none. */
    long batchUseNanos() {
        return batchUseNanos;
    }

    boolean isConcurrency() {
        return policy.algorithm() == LimitEntry.Algorithm.Concurrency;
    }

    /** Lets a calendar quota learn the time of Redis from a reply. */
    void observe(long place, Duration resetAfter) {
        if (periods != null && !resetAfter.isZero()) {
            periods.observe(place - resetAfter.toMillis());
        }
    }

    boolean matches(RequestAttributes request, RequestPath path) {
        return LimitKey.template(policy, paths, request, path).isPresent() && !excludes(request);
    }

    boolean excludes(RequestAttributes request) {
        return notPaths != null && RequestPath.alwaysMatches(notPaths, request);
    }

    String key(String subject) {
        return KeySchema.limitKey(policy.keyPrefix(), subject, way);
    }

    /** Whether what an earlier version of this limit counted is carried on. */
    boolean countsLike(LimitEntry earlier) {
        return way.equals(way(earlier))
                && policy.keyPrefix().equals(earlier.keyPrefix())
                && policy.cluster().equals(earlier.cluster());
    }

    /** Returns the argument for {@code limits.lua}. */
    byte[] argument(LimitCall.Mode mode, LimitCall call) {
        long cost = mode == LimitCall.Mode.REFUND || mode == LimitCall.Mode.CHARGE ? call.cost() : bounded(call.cost());
        byte[] plain =
                cost == policy.cost() && !policy.rate().allowsNothing() ? argument : LimitArgument.of(policy, cost);
        byte[] more = periods != null ? periods.starts() : isConcurrency() ? doubles(call.releasing()) : further;
        return more == null && mode != LimitCall.Mode.REFUND
                ? plain
                : LimitArgument.with(plain, (double) call.place(), more == null ? NOTHING : more);
    }

    private static byte[] doubles(List<Long> numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(numbers.size() * Double.BYTES);
        numbers.forEach(number -> bytes.putDouble(number.doubleValue()));
        return bytes.array();
    }

    /** A cost above all capacity is rejected the same and cannot leave the range of exact numbers. */
    private long bounded(long cost) {
        return Math.min(cost, policy.rate().capacity() + 1);
    }

    /** A call that counts a request, and may become one with others. */
    ScriptCall count(LimitCall call) {
        String key = key(call.subject());
        ScriptMerge merge =
                switch (policy.algorithm()) {
                    // The script cannot tell a log from another list, which must not fail the requests for other keys.
                    case SlidingWindowLog -> new LimitMerge(LIMITS, key);
                    // Each request in a queue has a delay of its own.
                    case LeakyBucket -> policy.rate().queueSize() == null ? ANY_KEY : null;
                    // Each request has its own permit.
                    case Concurrency -> null;
                    default -> ANY_KEY;
                };
        List<byte[]> arguments = call.cost() == policy.cost() && periods == null && !isConcurrency()
                ? countArguments
                : List.of(LimitCall.Mode.COUNT.argument(), argument(LimitCall.Mode.COUNT, call));
        return new ScriptCall(LIMITS, List.of(key), arguments, merge);
    }

    /**
     * What must be the same for a counter to be carried on: neither limit nor burst nor the size of a queue is in it.
     */
    private static String way(LimitEntry policy) {
        // Another letter where what is stored has changed: instances of the library before and after may run together.
        String letter =
                switch (policy.algorithm()) {
                    case FixedWindow -> "f";
                    case SlidingWindowLog -> "l";
                    case SlidingWindowCounter -> "c";
                    case TokenBucket -> "T";
                    case LeakyBucket -> policy.rate().queueSize() == null ? "M" : "Q";
                    case CalendarWindow -> "D";
                    case Concurrency -> "P";
                };
        String key = policy.key().stream()
                .map(part -> part.from() + "=" + part.name())
                .collect(Collectors.joining(","));
        // Permits are kept when the lease changes.
        long window = policy.algorithm() == LimitEntry.Algorithm.Concurrency
                ? 0
                : policy.rate().window().toMillis();
        // A limit of 0 is asked as one of another algorithm, which must not read what this one has stored.
        return (policy.rate().allowsNothing() ? "N" : letter) + window + "-" + Integer.toHexString(key.hashCode());
    }
}
