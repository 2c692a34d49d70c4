package io.redtier.kubectl.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.redtier.kubectl.explain.RequestRules.Limit;
import io.redtier.runtime.document.PolicyDocuments;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class RequestRulesTest {

    private final MultiMap headers = MultiMap.caseInsensitiveMultiMap();

    @Test
    void aLimitCountsWhoeverItsKeyNamesHoweverThePathIsWritten() {
        headers.add("x-user-id", "ann");

        RequestRules rules = rules(HttpMethod.POST, "/API//orders/%61?x=1");

        assertThat(rules.limits())
                .extracting(Limit::name, Limit::policy, Limit::rate, Limit::subject)
                .containsExactly(tuple("per-user", "shop/catalog-limits", "100 per 1m, TokenBucket", "ann"));
        assertThat(rules.limits().get(0).redisKey()).startsWith("rl:shop:catalog-limits:per-user:{ann}:T60000-");
        assertThat(rules.cache()).isNull();
        assertThat(rules(HttpMethod.GET, "/api/orders").limits()).isEmpty();
    }

    @Test
    void aLimitAppliesIfARouterKeepsTheDotSegments() {
        assertThat(rules(HttpMethod.POST, "/api/orders/../../other").limits())
                .extracting(Limit::name)
                .containsExactly("per-user");
    }

    @Test
    void theCacheAnswersForgetsOrLeavesItToTheApp() {
        assertThat(effect(HttpMethod.GET, "/api/products/7"))
                .isEqualTo("caches the response for 5m unless the app forbids it");
        assertThat(effect(HttpMethod.PUT, "/api/products/7"))
                .startsWith("invalidates the cached responses of this path");
        assertThat(effect(HttpMethod.GET, "/api/products/7;v=1")).startsWith("forwards the request to the app");
        headers.add("X-Edge", "fra");
        assertThat(effect(HttpMethod.GET, "/api/products/7"))
                .endsWith("because of the header x-edge; list headers that identify nobody in http.neutralHeaders");
        headers.add("Cookie", "session=1");
        assertThat(effect(HttpMethod.GET, "/api/products/7")).endsWith("because of the header cookie, x-edge");
        headers.add("Range", "bytes=0-1");
        assertThat(effect(HttpMethod.GET, "/api/products/7")).startsWith("forwards the request to the app");
    }

    @Test
    void namesTheParametersThatTheKeyLeavesOut() {
        byte[] json = """
                {"schemaVersion": 1, "generation": 1, "workload": {"namespace": "shop", "kind": "Deployment", "name": "a"},
                 "clusters": {"shop/shop": {"mode": "Standalone", "endpoints": ["127.0.0.1:1"]}},
                 "caches": {"pages": {"cluster": "shop/shop", "keyPrefix": "a:", "ttl": "5m",
                                      "http": {"paths": ["/sale"], "ignoreQueryParameters": ["utm_*"]}}}}
                """.getBytes(StandardCharsets.UTF_8);

        RequestRules rules = RequestRules.of(
                PolicyDocuments.read(json), HttpMethod.GET, "/sale?utm_source=a&page=2&utm_id=1", headers, "192.0.2.1");

        assertThat(rules.cache().effect()).endsWith("; the key leaves out utm_source, utm_id");
    }

    @Test
    void whatSidecarsRefuseIsRefused() {
        assertThatThrownBy(() -> rules(HttpMethod.GET, "/api/..;/admin"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("a dot segment");
    }

    @Test
    void countsARequestWhoseQueryCannotBeDecoded() {
        assertThat(rules(HttpMethod.POST, "/api/orders?q=100%").limits()).hasSize(1);
        assertThat(effect(HttpMethod.GET, "/api/products/7?q=%zz")).startsWith("caches the response");
    }

    @Test
    void rejectsTheHeadersThatSidecarsReject() {
        for (String[] header : new String[][] {{"Host", "b"}, {"X User", "ann"}, {"X-User", "a\1b"}}) {
            headers.clear().add("Host", "a").add(header[0], header[1]);

            assertThatThrownBy(() -> rules(HttpMethod.GET, "/")).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void showsStatusesAndOmitsLimitsThatSkipTheRequest() {
        String document = """
                {"schemaVersion": 1, "generation": 1, "workload": {"namespace": "shop", "kind": "Deployment", "name": "a"},
                 "clusters": {"shop/shop": {"mode": "Standalone", "endpoints": ["127.0.0.1:1"]}},
                 "limits": {"a": {FIVE, "keyPrefix": "a:", "when": {"statuses": [401]}},
                            "b": {FIVE, "keyPrefix": "b:", "when": {"byNameOnly": true}},
                            "c": {FIVE, "keyPrefix": "c:", "when": {"notPaths": ["/Login"]}}}}
                """;
        String five = """
                "cluster": "shop/shop", "algorithm": "FixedWindow", "rate": {"limit": 5, "window": "1m"}, "key": [{"from": "ClientIp"}]
                """;
        byte[] json = document.replace("FIVE", five).getBytes(StandardCharsets.UTF_8);

        assertThat(RequestRules.of(PolicyDocuments.read(json), HttpMethod.POST, "/Login", headers, "192.0.2.1")
                        .limits())
                .extracting(Limit::rate)
                .containsExactly("5 per 1m, FixedWindow, refunded unless the status is in [401]");
    }

    private String effect(HttpMethod method, String target) {
        return rules(method, target).cache().effect();
    }

    private RequestRules rules(HttpMethod method, String target) {
        return RequestRules.of(PublishedDocument.read(), method, target, headers, "192.0.2.1");
    }
}
