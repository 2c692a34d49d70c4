package io.redtier.runtime.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.redtier.runtime.document.values.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus;

/**
 * One rate limit of the policy document.
 *
 * @param cluster        name of an entry in {@code clusters}
 * @param policy         source policy, {@code <namespace>/<name>}
 * @param keyPrefix      put before {@code {<subject>}}, for example {@code rl:shop:catalog-limits:per-user:}
 * @param mode           {@link Mode}
 * @param algorithm      {@link Algorithm}
 * @param rate           how much is allowed
 * @param key            what makes up the subject that is counted; at least one part
 * @param when           which requests are counted
 * @param cost           what one request costs; 1 or more
 * @param response       what a rejected request is answered
 * @param onRedisFailure what is decided while Redis is unreachable
 * @param jwt            how tokens are verified; null if the limit uses none
 * @param plans          other rates by plan; null if there are none
 * @param overrides      other rates for named subjects
 * @param calendar       the periods of a CalendarWindow; null for other algorithms
 * @param lease          how long a permit of a Concurrency limit lasts without renewal; null for other algorithms
 * @param responseCost   where responses report their cost; null if they do not
 * @param reservation    how instances reserve tokens for busy subjects; null if they do not
 */
public record LimitEntry(
        String cluster,
        String policy,
        String keyPrefix,
        Mode mode,
        Algorithm algorithm,
        Rate rate,
        List<KeyPart> key,
        When when,
        long cost,
        Response response,
        OnRedisFailure onRedisFailure,
        @JsonInclude(JsonInclude.Include.NON_NULL) JwtEntry jwt,
        @JsonInclude(JsonInclude.Include.NON_NULL) LimitPlans plans,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<LimitPlans.SubjectOverride> overrides,
        @JsonInclude(JsonInclude.Include.NON_NULL) QuotaCalendar calendar,
        @JsonInclude(JsonInclude.Include.NON_NULL) Duration lease,
        @JsonInclude(JsonInclude.Include.NON_NULL) ResponseCost responseCost,
        @JsonInclude(JsonInclude.Include.NON_NULL) Reservation reservation) {

    /** Gains a parameter with each new setting. Applications use {@link #builder}. */
    @ApiStatus.Internal
    public LimitEntry {
        key = List.copyOf(key);
        overrides = List.copyOf(overrides);
    }

    /** Returns a builder with the required settings. */
    public static LimitEntryBuilder builder(
            String cluster, String keyPrefix, Algorithm algorithm, Rate rate, List<KeyPart> key) {
        LimitEntryBuilder builder = new LimitEntryBuilder().cluster(cluster).keyPrefix(keyPrefix);
        return builder.algorithm(algorithm).rate(rate).key(key);
    }

    /** Returns a builder with the settings of this limit. */
    public LimitEntryBuilder toBuilder() {
        return new LimitEntryBuilder(this);
    }

    /** Returns the same limit with other token settings. */
    public LimitEntry withJwt(JwtEntry other) {
        return toBuilder().jwt(other).build();
    }

    /** Returns the same limit with other plans and overrides. */
    public LimitEntry withPlans(LimitPlans otherPlans, List<LimitPlans.SubjectOverride> otherOverrides) {
        return toBuilder().plans(otherPlans).overrides(otherOverrides).build();
    }

    /** Returns the same limit with another reservation, or with none for null. */
    public LimitEntry withReservation(Reservation other) {
        return toBuilder().reservation(other).build();
    }

    /** Returns the limit as it applies to one plan or subject: with that rate, and without plans and overrides. */
    public LimitEntry withOnlyRate(Rate other) {
        return toBuilder().rate(other).plans(null).overrides(List.of()).build();
    }

    /** Returns what {@code rate.limit} refers to, such as "per 1m", "per month (UTC)" or "at a time". */
    public String periodText() {
        if (calendar != null) {
            return "per " + calendar.period().name().toLowerCase(Locale.ROOT) + " (" + calendar.timeZone() + ")";
        }
        return algorithm == Algorithm.Concurrency ? "at a time" : "per " + Durations.format(rate.window());
    }

    /** Returns whether the rate depends on the plan or the subject. */
    public boolean hasSeveralRates() {
        return plans != null || !overrides.isEmpty();
    }

    /** Returns whether the limit works only where the response is seen: for a permit, a cost or a status. */
    public boolean needsResponse() {
        return algorithm == Algorithm.Concurrency
                || responseCost != null
                || !when.statuses().isEmpty();
    }

    /** Returns whether the limit does nothing but reject requests that lack a valid token. */
    public boolean demandsToken() {
        return jwt != null && rate.allowsNothing() && response.status() == 401;
    }

    /** Returns whether the limit requires a valid token. A limit for anonymous requests never does. */
    public boolean rejectsInvalidTokens() {
        return jwt != null
                && jwt.onInvalidToken() == JwtEntry.OnInvalidToken.Reject
                && !Boolean.FALSE.equals(when.authenticated());
    }

    /** Returns whether the limit does nothing but reject requests whose token cannot be verified yet. */
    @SuppressWarnings("ReferenceEquality") // A policy may declare an equal response.
    public boolean lacksIssuerKeys() {
        return response == Response.ISSUER_KEYS_UNAVAILABLE;
    }

    /** Returns whether the limit depends on the token of a request. */
    public boolean usesToken() {
        return when.authenticated() != null || !claimNames().isEmpty();
    }

    /** Returns the names of the claims that the limit reads. Other claims are dropped after verification. */
    public Set<String> claimNames() {
        Set<String> names = new TreeSet<>();
        key.stream().filter(part -> part.from() == KeyPart.Source.Claim).forEach(part -> names.add(part.name()));
        when.claims().forEach(claim -> names.add(claim.name()));
        if (plans != null && plans.from() == LimitPlans.Source.Claim) {
            names.add(plans.name());
        }
        return names;
    }

    /** Whether the limit rejects. */
    public enum Mode {
        /** Requests above the limit are rejected. */
        Enforce,
        /** Counts and reports, never rejects. */
        Shadow
    }

    /** How requests are counted. */
    public enum Algorithm {
        /** At most {@code limit} in a window that starts with its first request. */
        FixedWindow,
        /**
         * At most {@code limit} in any stretch of time as long as the window, exactly; remembers every request in it.
         */
        SlidingWindowLog,
        /** At most {@code limit} in a sliding window that is estimated from the counters of two fixed ones. */
        SlidingWindowCounter,
        /** A bucket of {@code burst} tokens, refilled evenly with {@code limit} tokens per window. */
        TokenBucket,
        /**
         * A bucket that leaks {@code limit} per window evenly. With {@code queueSize} requests wait in it for their
         * turn, one every {@code window / limit}; without it holds {@code limit}, and what does not fit is rejected.
         */
        LeakyBucket,
        /** At most {@code limit} in each day or month of {@code calendar}. */
        CalendarWindow,
        /** At most {@code limit} requests in flight. Each request holds a permit with a {@code lease}. */
        Concurrency
    }

    /**
     * Where a response reports what its request has cost.
     *
     * @param header the name of a response header or trailer
     */
    public record ResponseCost(String header) {}

    /**
     * Lets an instance reserve a batch of tokens for a busy subject, and decide in memory.
     *
     * @param percent the largest batch, in percent of what the subject has left; 1 to 25
     */
    public record Reservation(int percent) {}

    /** What is decided while Redis is unreachable. */
    public enum OnRedisFailure {
        /** Requests pass uncounted. */
        Allow,
        /** Requests are rejected. */
        Deny,
        /** Each live instance grants its part of the limit, counted in its own memory. */
        LocalShare
    }

    /**
     * How much is allowed.
     *
     * @param limit  cost allowed per window; 0: nothing, ever, also without Redis
     * @param window above 0; the nominal length of a calendar period, or the lease of a permit
     * @param burst  capacity of the token bucket, 1 or more; null means {@code limit}, and is the only choice for
     *               other algorithms
     * @param queueSize how much may wait in a LeakyBucket, 1 or more; null: nothing waits, and is the only choice for
     *               other algorithms
     */
    public record Rate(
            long limit,
            Duration window,
            @JsonInclude(JsonInclude.Include.NON_NULL) Long burst,
            @JsonInclude(JsonInclude.Include.NON_NULL) Long queueSize) {
        /** A rate at which nothing waits. */
        public Rate(long limit, Duration window, Long burst) {
            this(limit, window, burst, null);
        }

        /** Whether no request ever passes. */
        public boolean allowsNothing() {
            return limit == 0;
        }

        /**
         * Largest cost that an unused subject may spend at once; of a queue, the one whose turn it is and all that
         * wait.
         */
        public long capacity() {
            if (queueSize != null) {
                return queueSize + 1;
            }
            return burst == null ? limit : burst;
        }
    }

    /**
     * One part of the subject.
     *
     * @param from where the part comes from
     * @param name header, query parameter or claim; for Constant the constant; null otherwise
     * @param secret whether the value is replaced by its hash
     */
    public record KeyPart(
            Source from,
            @JsonInclude(JsonInclude.Include.NON_NULL) String name,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean secret) {
        /** Creates a part that is not secret. */
        public KeyPart(Source from, String name) {
            this(from, name, false);
        }

        /** Where a part of the subject comes from. */
        public enum Source {
            /** The client's address. */
            ClientIp,
            /** A request header. */
            Header,
            /** A query parameter. */
            Query,
            /** The pattern of {@code when.paths} that the request matched, so that all its paths count together. */
            PathTemplate,
            /** The authenticated user. */
            Principal,
            /** A fixed text: all requests count together. */
            Constant,
            /** A claim of the request's verified token. */
            Claim
        }
    }

    /**
     * Which requests a limit counts: those that all of this is true of.
     *
     * @param paths   patterns such as {@code /api/**} or {@code /users/{id}}, of which one matches; empty: all paths
     * @param methods HTTP methods in capitals; empty: all methods
     * @param headers what the request's headers are, each of them; empty: whatever they are
     * @param clientCidrs networks, of which one holds the client; empty: all
     * @param notClientCidrs networks, of which none holds the client, or the client is not known
     * @param claims claims that the verified token must all have; empty: the token does not matter
     * @param authenticated whether the request must have a valid token, or must not; null: either
     * @param notPaths case-sensitive patterns of the paths that are exempt
     * @param statuses the response statuses that count; other responses are refunded; empty: all count
     * @param byNameOnly whether the limit matches no request, and applies only to checks by name
     */
    public record When(
            List<String> paths,
            List<String> methods,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<HeaderMatch> headers,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Network> clientCidrs,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Network> notClientCidrs,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ClaimMatch> claims,
            @JsonInclude(JsonInclude.Include.NON_NULL) Boolean authenticated,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> notPaths,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Integer> statuses,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean byNameOnly) {
        /** Matches every request. */
        public static final When ALWAYS = new When(List.of(), List.of());

        public When {
            paths = List.copyOf(paths);
            methods = List.copyOf(methods);
            headers = List.copyOf(headers);
            clientCidrs = List.copyOf(clientCidrs);
            notClientCidrs = List.copyOf(notClientCidrs);
            claims = List.copyOf(claims);
            notPaths = List.copyOf(notPaths);
            statuses = List.copyOf(statuses);
        }

        /** Whatever the headers and the client are. */
        public When(List<String> paths, List<String> methods) {
            this(paths, methods, List.of(), List.of(), List.of(), List.of(), null, List.of(), List.of(), false);
        }
    }

    /**
     * What a header is.
     *
     * @param name  without regard to case
     * @param value the whole of it; null: the request has the header, whatever it says
     */
    public record HeaderMatch(
            String name,
            @JsonInclude(JsonInclude.Include.NON_NULL) String value) {}

    /**
     * A condition on a claim of the verified token.
     *
     * @param name  the claim
     * @param value the claim's value, or an element of it if the claim is an array; null: any value
     */
    public record ClaimMatch(
            String name,
            @JsonInclude(JsonInclude.Include.NON_NULL) String value) {}

    /**
     * What a rejected request is answered.
     *
     * @param status  HTTP status, 400 to 599
     * @param headers {@link Headers}
     */
    public record Response(int status, Headers headers) {
        /** The response while this instance has no keys of the token's issuer. */
        public static final Response ISSUER_KEYS_UNAVAILABLE = new Response(503, Headers.None);

        /** Which headers tell the client about its quota. */
        public enum Headers {
            /** {@code RateLimit-Policy} and {@code RateLimit} of draft-ietf-httpapi-ratelimit-headers. */
            Draft,
            /** {@code X-RateLimit-Limit}, {@code X-RateLimit-Remaining}, {@code X-RateLimit-Reset}. */
            Legacy,
            /** Only {@code Retry-After} on a rejection. */
            None
        }
    }
}
