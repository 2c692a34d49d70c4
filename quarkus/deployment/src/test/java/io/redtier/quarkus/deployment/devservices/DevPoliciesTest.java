package io.redtier.quarkus.deployment.devservices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.document.PolicyDocument;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class DevPoliciesTest {
    private static PolicyDocument document(String written) throws IOException {
        return DevPolicies.document(written.getBytes(StandardCharsets.UTF_8), 3, cluster -> "127.0.0.1:7");
    }

    @Test
    void aCacheNeedsItsTtlAlone() throws IOException {
        PolicyDocument document = document("{\"caches\": {\"products\": {\"ttl\": \"1h\"}}}");
        assertThat(document.generation()).isEqualTo(3);
        assertThat(document.caches()).containsKey("products");
        assertThat(document.clusters().values()).singleElement().satisfies(cluster -> assertThat(cluster.endpoints())
                .isEqualTo(List.of("127.0.0.1:7")));
    }

    @Test
    void theClustersOfAPublishedDocumentAreInMemory() throws IOException {
        PolicyDocument document = document("""
                {"schemaVersion": 1, "generation": 9, "workload": {"namespace": "shop", "kind": "Deployment", "name": "catalog"},
                 "clusters": {"shop/a": {"mode": "Sentinel", "primaryName": "a", "endpoints": ["a.shop.svc:26379"], "tls": true}},
                 "locks": {"payment": {"cluster": "shop/a", "keyPrefix": "a:", "lease": "5s"}}}
                """);
        assertThat(document.generation()).isEqualTo(3);
        assertThat(document.workload().name()).isEqualTo("catalog");
        assertThat(document.clusters().get("shop/a")).satisfies(cluster -> {
            assertThat(cluster.endpoints()).containsExactly("127.0.0.1:7");
            assertThat(cluster.tls()).isFalse();
        });
    }

    @Test
    void whatIsWrongIsTold() {
        assertThatThrownBy(() -> document("[]")).hasMessageContaining("use the form {");
        assertThatThrownBy(() -> document("{\"caches\": {\"products\": {\"ttl\": \"soon\"}}}"))
                .hasMessageContainingAll("caches.products.ttl", "soon");
    }
}
