package io.redtier.runtime.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.HeaderMatch;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import io.redtier.runtime.document.LimitEntry.KeyPart.Source;
import io.redtier.runtime.document.LimitEntry.When;
import io.redtier.runtime.document.Network;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MatchingTest {
    @ParameterizedTest
    @CsvSource({
        "/api/**, /api/v1/products/42, true",
        "/api/**, /api, true",
        "/api/**, /api/, true",
        "/api/**, //api//v1, true",
        "/api/**, /apis/v1, false",
        "/api/**, /, false",
        "/**, /, true",
        "/users/{id}, /users/42, true",
        "/users/{id}, /users/, false",
        "/users/{id}, /users/42/orders, false",
        "/users/*/orders, /users/42/orders, true",
        "/files/*.json, /files/a.json, true",
        "/files/*.json, /files/a.xml, false",
        "/files/a.b, /files/axb, false",
        "/files/a*, /files/a, true",
        "/files/ab*ba, /files/aba, false",
        "/files/*a*b, /files/abab, true",
        "/files/*a*b, /files/bba, false",
        "/files/*ab*ab*, /files/abxab, true",
        "/files/*ab*ab*, /files/aab, false",
        "/**/admin, /a/b/admin, true",
        "/**/admin, /admin, true",
        "/**/admin, /a/administrator, false",
        "/a/**/b/**, /a/x/y/b, true",
        "/a/**/b/c, /a/b/b/x/b/c, true",
        "/a/**/b/c, /a/b/c/b, false",
        "/**/**, /, true"
    })
    void paths(String pattern, String path, boolean matches) {
        assertThat(PathPattern.of(pattern).matches(path)).isEqualTo(matches);
    }

    @Test
    void aLongPathIsMatchedWithoutRecursion() {
        assertThat(PathPattern.of("/**/a/**/b").matches("/a".repeat(100_000))).isFalse();
        assertThat(PathPattern.of("/**/a/**/b").matches("/a".repeat(100_000) + "/b"))
                .isTrue();
    }

    /** A regular expression would take years. */
    @Test
    void aLongSegmentIsMatchedWithoutBacktracking() {
        assertThat(PathPattern.of("/*a*a*a*a*a*a*b").matches("/" + "a".repeat(100_000)))
                .isFalse();
    }

    @Test
    void methodsAndPathsMustBothMatch() {
        LimitEntry limit = limit(new When(List.of("/api/**"), List.of("POST")), new KeyPart(Source.ClientIp, null));
        RequestAttributes.Builder request = RequestAttributes.builder().clientIp("10.0.0.1");
        assertThat(AnonymousSubject.of(
                        limit, request.method("post").path("/api/x").build()))
                .contains("10.0.0.1");
        assertThat(AnonymousSubject.of(limit, request.method("GET").build())).isEmpty();
        assertThat(AnonymousSubject.of(
                        limit, request.method("POST").path("/other").build()))
                .isEmpty();
    }

    /** A limit of 0 closes a path, and an app may well answer OPTIONS as if it were GET. */
    @ParameterizedTest
    @CsvSource({"5, '', false", "5, GET, false", "5, OPTIONS, true", "0, '', true"})
    void preflightsAreCountedOnlyWhereThatIsAsked(long rate, String methods, boolean counted) {
        When when = new When(List.of("/api/**"), methods.isEmpty() ? List.of() : List.of(methods));
        RequestAttributes.Builder request = RequestAttributes.builder()
                .clientIp("10.0.0.1")
                .method("OPTIONS")
                .path("/api/x");
        assertThat(AnonymousSubject.of(
                                limit(rate, when), request.preflight(true).build())
                        .isPresent())
                .isEqualTo(counted);
        assertThat(AnonymousSubject.of(
                                limit(rate, when), request.preflight(false).build())
                        .isPresent())
                .as("one that is none")
                .isEqualTo(!methods.equals("GET"));
    }

    @ParameterizedTest
    @CsvSource({"/Admin/users, true", "/ADMIN/x, true", "/administrator, false"})
    void capitalsAreNoWayAroundALimit(String path, boolean counted) {
        LimitEntry limit = limit(new When(List.of("/admin/**"), List.of()), new KeyPart(Source.Constant, "all"));
        assertThat(AnonymousSubject.of(
                                limit, RequestAttributes.builder().path(path).build())
                        .isPresent())
                .isEqualTo(counted);
    }

    @ParameterizedTest
    @CsvSource({
        "10.1.2.3, , true",
        "10.9.2.3, , false",
        "192.0.2.1, , false",
        "fd00::7, , true",
        "::ffff:10.1.2.3, , true",
        "'', , false",
        "10.1.2.3, free, true",
        "10.1.2.3, ',', true",
        "10.1.2.3, paid, false"
    })
    void clientsAndHeadersDecideToo(String client, String plan, boolean counted) {
        List<Network> office = List.of(Network.parse("10.0.0.0/8"), Network.parse("fd00::/8"));
        List<Network> guests = List.of(Network.parse("10.8.0.0/15"));
        List<HeaderMatch> headers = plan == null ? List.of() : List.of(new HeaderMatch("x-plan", "free"));
        LimitEntry limit = limit(
                new When(List.of(), List.of(), headers, office, guests, List.of(), null, List.of(), List.of(), false),
                new KeyPart(Source.Constant, "all"));
        RequestAttributes request = RequestAttributes.builder()
                .clientIp(client)
                .header("X-Plan", plan)
                .build();

        assertThat(AnonymousSubject.of(limit, request).isPresent()).isEqualTo(counted);
    }

    @Test
    void whoIsNotKnownIsInNoNetwork() {
        LimitEntry outside = limit(
                new When(
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(Network.parse("10.0.0.0/8")),
                        List.of(),
                        null,
                        List.of(),
                        List.of(),
                        false),
                new KeyPart(Source.Constant, "all"));

        assertThat(AnonymousSubject.of(outside, RequestAttributes.builder().build()))
                .isPresent();
        assertThat(AnonymousSubject.of(
                        outside,
                        RequestAttributes.builder().clientIp("10.1.1.1").build()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "2001:db8:1:2:3:4:5:6, 2001:db8:1:2::/64",
        "2001:db8::1, 2001:db8:0:0::/64",
        "::ffff:192.0.2.1, 192.0.2.1",
        "192.0.2.1, 192.0.2.1",
        "unix:socket, unix:socket"
    })
    void addressesOfOneNetworkOfIpv6CountTogether(String client, String counted) {
        LimitEntry limit = limit(When.ALWAYS, new KeyPart(Source.ClientIp, null));
        assertThat(AnonymousSubject.of(
                        limit, RequestAttributes.builder().clientIp(client).build()))
                .contains(counted);
    }

    @Test
    void subjectsAreMadeOfTheirPartsAndKeptApart() {
        RequestAttributes request = RequestAttributes.builder()
                .method("GET")
                .path("/users/42")
                .principal("al|ice}")
                .header("X-Tenant", "blue")
                .query("q", "1")
                .build();
        When when = new When(List.of("/users/{id}"), List.of());
        assertThat(AnonymousSubject.of(
                        limit(
                                when,
                                new KeyPart(Source.Principal, null),
                                new KeyPart(Source.Header, "x-tenant"),
                                new KeyPart(Source.Query, "q"),
                                new KeyPart(Source.PathTemplate, null),
                                new KeyPart(Source.Constant, "all"),
                                new KeyPart(Source.ClientIp, null)),
                        request))
                .contains("al%7Cice%7D|blue|1|/users/%7Bid%7D|all|-");
        String hashed = LimitKey.bounded("x".repeat(129));
        assertThat(hashed).startsWith("sha256=").hasSize(71).isNotEqualTo(LimitKey.bounded("x".repeat(130)));
    }

    private static LimitEntry limit(When when, KeyPart... key) {
        return limit(1, when, key);
    }

    private static LimitEntry limit(long rate, When when, KeyPart... key) {
        return LimitEntry.builder(
                        "shop/shop",
                        "rl:",
                        LimitEntry.Algorithm.FixedWindow,
                        new LimitEntry.Rate(rate, Duration.ofSeconds(1), null),
                        List.of(key))
                .policy("shop/limits")
                .when(when)
                .build();
    }
}
