package io.redtier.kubectl.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.kubectl.explain.RequestRules.Limit;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;

/** What {@code explain request} says about tokens and secret key parts. */
class TokenRulesTest {
    private static final PolicyDocument DOCUMENT = PolicyDocuments.read("""
            {"schemaVersion": 1, "generation": 1,
             "workload": {"namespace": "shop", "kind": "Deployment", "name": "api"},
             "clusters": {"shop/shop": {"mode": "Standalone", "endpoints": ["shop:6379"]}},
             "caches": {"pages": {"cluster": "shop/shop", "policy": "shop/pages", "keyPrefix": "shop:", "ttl": "5m",
               "http": {"paths": ["/**"], "cacheMode": "All"}}},
             "limits": {"keys": {"cluster": "shop/shop", "policy": "shop/api", "keyPrefix": "keys:",
               "algorithm": "FixedWindow", "rate": {"limit": 5, "window": "1m"}, "when": {"paths": ["/orders"]},
               "key": [{"from": "Header", "name": "Shop-Key", "secret": true}]},
              "user": {"cluster": "shop/shop", "policy": "shop/api", "keyPrefix": "rl:",
               "algorithm": "FixedWindow", "rate": {"limit": 5, "window": "1m"},
               "key": [{"from": "Claim", "name": "sub"}, {"from": "Query", "name": "key", "secret": true}],
               "jwt": {"onInvalidToken": "Reject",
                       "issuers": [{"issuer": "login", "audiences": ["shop"], "jwksUrl": "https://127.0.0.1:1/"}]}}}}
            """.getBytes(StandardCharsets.UTF_8));

    @Test
    void showsTheClaimAndTheHashAndSaysThatTheSignatureIsUnchecked() {
        RequestRules rules = rules("shop");

        assertThat(rules.limits())
                .extracting(Limit::subject)
                .containsExactly("ann|sha256:ba7816bf8f01cfea414140de5dae2223");
        assertThat(rules.tokens().get(0).result()).startsWith("the token is valid if its signature is");
    }

    @Test
    void saysWhyATokenIsRejected() {
        RequestRules rules = rules("bank");

        assertThat(rules.tokens().get(0).result()).isEqualTo("the token is meant for another audience");
        assertThat(rules.limits().get(0).rate()).contains("status 401");
    }

    @Test
    void saysThatASecretHeaderKeepsAResponsePrivateInEveryCacheMode() {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap().add("Shop-Key", "abc");

        assertThat(RequestRules.of(DOCUMENT, HttpMethod.GET, "/", headers, "192.0.2.1")
                        .cache()
                        .effect())
                .endsWith("only if the app marks the response with public or s-maxage, because of the header shop-key");
    }

    private static RequestRules rules(String audience) {
        String token = encode("{'alg': 'RS256'}") + "."
                + encode("{'iss': 'login', 'sub': 'ann', 'exp': 9999999999, 'aud': '" + audience + "'}") + ".AAAA";
        MultiMap headers = MultiMap.caseInsensitiveMultiMap().add("Authorization", "Bearer " + token);
        return RequestRules.of(DOCUMENT, HttpMethod.GET, "/?key=abc", headers, "192.0.2.1");
    }

    private static String encode(String json) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
}
