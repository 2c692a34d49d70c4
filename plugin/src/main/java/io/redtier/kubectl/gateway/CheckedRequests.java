package io.redtier.kubectl.gateway;

import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitPlans;
import io.redtier.runtime.document.Network;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.RouteEntry;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the checks of one namespace need from a gateway. One check decides all policies of the namespace, so each value covers
 * all of them.
 *
 * @param headers the request headers that limits and routes read, in lower case
 * @param statuses the HTTP statuses with which limits reject requests
 * @param trustedProxies the load balancers in front of the gateway, in CIDR notation
 * @param timeoutSeconds how long a check may take, including the time that a request waits in a LeakyBucket queue
 */
public record CheckedRequests(
        List<String> headers, List<Integer> statuses, List<String> trustedProxies, long timeoutSeconds) {

    /** Well above the service's own timeouts for Redis, so that the service applies onRedisFailure first. */
    private static final long DECISION_SECONDS = 5;

    /** The longest timeout that Gateway API's duration format can express in seconds. */
    private static final long LONGEST_SECONDS = 99_999;

    private static final int UNAUTHORIZED = 401;

    /** Versions before 1.0.0 accepted any text in {@code plans.name}. No request has such a header, and Envoy rejects it. */
    private static final Pattern HEADER_NAME = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]+");

    /** Derives the values from the policy document of a rate limit service. */
    static CheckedRequests of(PolicyDocument document) {
        List<LimitEntry> limits = document.limits().values().stream()
                .filter(document.gateway()::appliesAtGateway)
                .toList();
        Stream<String> routeHeaders = document.gateway().routes().stream()
                .flatMap(route -> route.matches().stream())
                .flatMap(match -> match.headers().stream())
                .map(RouteEntry.ValueMatch::name);
        long wait = limits.stream()
                .flatMap(CheckedRequests::ratesOf)
                .mapToLong(CheckedRequests::queueSeconds)
                .max()
                .orElse(0);
        return new CheckedRequests(
                sorted(Stream.concat(limits.stream().flatMap(CheckedRequests::headersOf), routeHeaders)
                        .filter(HEADER_NAME.asMatchPredicate())
                        .map(name -> name.toLowerCase(Locale.ROOT))),
                sorted(limits.stream().flatMap(CheckedRequests::statusesOf)),
                sorted(document.gateway().policies().values().stream()
                        .flatMap(policy -> policy.trustedProxies().stream())
                        .map(Network::toString)),
                Math.min(LONGEST_SECONDS, DECISION_SECONDS + wait));
    }

    /** Returns {@link #headers} and further headers that the service reads, such as those of gRPC and CORS. */
    List<String> headersWith(String... others) {
        Stream<String> ofService = Stream.of("content-type", "origin", "access-control-request-method");
        return sorted(Stream.of(headers.stream(), ofService, Stream.of(others)).flatMap(names -> names));
    }

    private static Stream<String> headersOf(LimitEntry limit) {
        return Stream.of(
                        limit.key().stream()
                                .filter(part -> part.from() == LimitEntry.KeyPart.Source.Header)
                                .map(LimitEntry.KeyPart::name),
                        limit.when().headers().stream().map(LimitEntry.HeaderMatch::name),
                        limit.when().clientCidrs().isEmpty()
                                        && limit.when().notClientCidrs().isEmpty()
                                ? Stream.<String>empty()
                                : Stream.of("x-forwarded-for", "x-real-ip", "forwarded"),
                        Stream.ofNullable(limit.jwt()).map(jwt -> jwt.header()),
                        Stream.ofNullable(limit.plans())
                                .filter(plans -> plans.from() == LimitPlans.Source.Header)
                                .map(LimitPlans::name))
                .flatMap(names -> names);
    }

    private static Stream<Integer> statusesOf(LimitEntry limit) {
        int status = limit.response().status();
        return limit.jwt() == null ? Stream.of(status) : Stream.of(status, UNAUTHORIZED);
    }

    /** Returns the default rate, and the rates of plans and overrides. */
    private static Stream<LimitEntry.Rate> ratesOf(LimitEntry limit) {
        return Stream.of(
                        Stream.of(limit.rate()),
                        Stream.ofNullable(limit.plans())
                                .flatMap(plans -> plans.rates().stream())
                                .map(plan -> plan.rate(limit.rate())),
                        limit.overrides().stream()
                                .filter(override -> override.limit() != null)
                                .map(override -> override.rate(limit.rate())))
                .flatMap(rates -> rates);
    }

    private static long queueSeconds(LimitEntry.Rate rate) {
        if (rate.queueSize() == null || rate.allowsNothing()) {
            return 0;
        }
        double seconds = rate.window().toMillis() / 1000.0 * rate.queueSize() / rate.limit();
        return (long) Math.min(LONGEST_SECONDS, Math.ceil(seconds));
    }

    private static <T> List<T> sorted(Stream<T> values) {
        return values.distinct().sorted().toList();
    }
}
