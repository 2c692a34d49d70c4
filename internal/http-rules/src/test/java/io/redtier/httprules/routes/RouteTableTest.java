package io.redtier.httprules.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.RouteEntry;
import io.redtier.runtime.document.RouteEntry.Match;
import io.redtier.runtime.document.RouteEntry.MatchType;
import io.redtier.runtime.document.RouteEntry.ValueMatch;
import io.vertx.core.MultiMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RouteTableTest {
    private static final String HOST = "shop.example.com";
    private static final RouteEntry API = route(HOST, prefix("/api"), "api");
    private static final RouteEntry UNTARGETED = route(HOST, prefix("/api/public"));

    private static Match prefix(String path) {
        return Match.ofPath(MatchType.Prefix, path);
    }

    private static RouteEntry route(String host, Match match, String... policies) {
        return new RouteEntry("HTTPRoute/r", "public", List.of(host), List.of(match), List.of(policies));
    }

    private static RouteTable table(RouteEntry... routes) {
        return RouteTable.of(new GatewayEntry(Map.of(), List.of(routes)));
    }

    private static Set<String> get(RouteTable table, String target, String... headers) {
        MultiMap all = MultiMap.caseInsensitiveMultiMap();
        for (int i = 0; i < headers.length; i += 2) {
            all.add(headers[i], headers[i + 1]);
        }
        return table.policies("GET", HOST, target, all);
    }

    @Test
    void aRouteForGetAddsItsPoliciesToHeadButExemptsItFromNothing() {
        Match onlyGet = new Match(MatchType.Prefix, "/api/public", "GET", List.of(), List.of());
        RouteTable table = table(API, route(HOST, onlyGet, "public"));

        assertThat(get(table, "/api/public")).containsExactly("public");
        assertThat(table.policies("HEAD", HOST, "/api/public", MultiMap.caseInsensitiveMultiMap()))
                .containsExactlyInAnyOrder("api", "public");
    }

    @ParameterizedTest
    @CsvSource({
        "/api,/api,true",
        "/api,/api/,true",
        "/api/,/api,true",
        "/api,/api/x?y=1,true",
        "/api,/apiary,false",
        "/,/x,true",
        "/api,/?/api,false",
        "/api,http://other/api,true"
    })
    void prefixesMatchWholeSegments(String prefix, String target, boolean matches) {
        assertThat(get(table(route(HOST, prefix(prefix), "p")), target).contains("p"))
                .isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource({
        "shop.example.com,SHOP.example.com:8443,true",
        "shop.example.com,shop.example.com.,true",
        "shop.example.com,a.shop.example.com,false",
        "*.example.com,a.b.example.com,true",
        "*.example.com,example.com,false",
        "*.example.com,badexample.com,false",
        "*,[::1]:80,true",
        "*,'',true"
    })
    void hostsMatchByNameOrWildcard(String pattern, String host, boolean matches) {
        RouteTable table = table(route(pattern, prefix("/"), "p"));

        assertThat(table.policies("GET", host, "/", MultiMap.caseInsensitiveMultiMap())
                        .contains("p"))
                .isEqualTo(matches);
    }

    @Test
    void theMostSpecificRouteOfAGroupTakesTheRequest() {
        RouteTable table = table(
                API,
                UNTARGETED,
                route(HOST, Match.ofPath(MatchType.Exact, "/api/login"), "login"),
                route("*.example.com", prefix("/api"), "wildcard"));

        assertThat(get(table, "/api/orders")).containsExactly("api");
        assertThat(get(table, "/api/public/a%20b")).isEmpty();
        assertThat(get(table, "/api/login")).containsExactly("login");
        assertThat(get(table, "/api/login/x")).containsExactly("api");
    }

    @Test
    void policiesOfGatewaysOfOtherGroupsAndOfEqualRoutesAllApply() {
        RouteTable table = table(
                API,
                UNTARGETED,
                route(HOST, prefix("/api"), "twin"),
                new RouteEntry("Gateway/public", "all", List.of(), List.of(), List.of("gateway")),
                new RouteEntry("HTTPRoute/i", "internal", List.of(HOST), List.of(prefix("/api/orders")), List.of()));

        assertThat(get(table, "/api/orders")).containsExactlyInAnyOrder("api", "twin", "gateway");
        assertThat(get(table, "/api/public")).containsExactly("gateway");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "//api/x",
                "/%61pi/x",
                "/API/x",
                "/api;v=1/x",
                "/x/../api",
                "/api/public/../x",
                "/api/x/../public",
                "/api/public/%2F..%2Fx",
                "/api/PUBLIC",
                "/api%2Fx",
                "/api/public%2Fx",
                "/api/public/%zz"
            })
    void anotherSpellingOfThePathDoesNotEscapeThePolicy(String target) {
        assertThat(get(table(API, UNTARGETED), target)).containsExactly("api");
    }

    @Test
    void methodsHeadersAndQueryParametersSelectARoute() {
        List<ValueMatch> canary = List.of(new ValueMatch("canary", MatchType.Exact, "yes"));
        RouteTable table = table(
                API,
                route(HOST, new Match(MatchType.Prefix, "/api", "POST", List.of(), List.of()), "post"),
                route(HOST, new Match(MatchType.Prefix, "/api", null, canary, List.of()), "header"),
                route(HOST, new Match(MatchType.Prefix, "/api", null, List.of(), canary), "query"));

        assertThat(table.policies("POST", HOST, "/api", MultiMap.caseInsensitiveMultiMap()))
                .containsExactly("post");
        assertThat(get(table, "/api", "Canary", "yes")).containsExactly("header");
        assertThat(get(table, "/api", "Canary", "no")).containsExactly("api");
        assertThat(get(table, "/api?canary=yes")).containsExactly("query");
        assertThat(get(table, "/api", "Canary", "no", "Canary", "yes")).containsExactlyInAnyOrder("api", "header");
    }

    @Test
    void aQueryThatGatewaysReadDifferentlyGetsThePoliciesOfBothRoutes() {
        List<ValueMatch> canary = List.of(new ValueMatch("canary", MatchType.Exact, "yes"));
        RouteTable table =
                table(API, route(HOST, new Match(MatchType.Prefix, "/api", null, List.of(), canary), "query"));

        for (String query : List.of(
                "canary=yes&x=%zz",
                "%63anary=yes&x=%zz", "canary=%79es", "x=1;canary=yes", "x=1&".repeat(2000) + "canary=yes")) {
            assertThat(get(table, "/api?" + query)).as(query).containsExactlyInAnyOrder("api", "query");
        }
        assertThat(get(table, "/api?q=a%20b;c&canary=yes")).containsExactly("query");
        assertThat(get(table, "/api?canary=n%6F")).containsExactly("api");
    }

    @Test
    void regularExpressionsNeitherHideNorAreHidden() {
        RouteTable table = table(API, route(HOST, Match.ofPath(MatchType.Regex, "^/api/[0-9]+$"), "regex"));

        assertThat(get(table, "/api/12")).containsExactlyInAnyOrder("api", "regex");
        assertThat(get(table, "/API/12")).containsExactlyInAnyOrder("api", "regex");
        assertThat(get(table, "/api/x")).containsExactly("api");
    }

    @Test
    void anInvalidRegularExpressionMatchesEveryPathOfItsHost() {
        RouteTable table = table(API, route("other.example.com", Match.ofPath(MatchType.Regex, "(?!x)"), "regex"));

        assertThat(get(table, "/api")).containsExactly("api");
        assertThat(table.policies("GET", "other.example.com", "/x", MultiMap.caseInsensitiveMultiMap()))
                .containsExactly("regex");
    }
}
