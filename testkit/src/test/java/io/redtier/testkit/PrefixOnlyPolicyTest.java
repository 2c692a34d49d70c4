package io.redtier.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PrefixOnlyPolicyTest {

    private static String document(String caches) {
        return """
                {"schemaVersion": 1, "generation": 1,
                 "workload": {"namespace": "shop", "kind": "Deployment", "name": "carts"},
                 "clusters": {"shop/shop": {"mode": "Standalone", "endpoints": ["shop.shop.svc:6379"]}},
                 "prefixes": {"shop/carts": {"cluster": "shop/shop", "keyPrefix": "carts:"}},
                 "caches": {%s}}
                """.formatted(caches);
    }

    @Test
    void dataStructuresNeedNoCache() {
        try (InMemoryRedtier kit = InMemoryRedtier.start(document(""))) {
            kit.redtier().redis().counter("items").add(3);

            assertThat(kit.redtier().redis("carts").counter("items").get()).isEqualTo(3);
        }
    }

    @Test
    void thePolicyWithCachesStaysTheDefault() {
        try (InMemoryRedtier kit = InMemoryRedtier.start(document("""
                "products": {"cluster": "shop/shop", "policy": "shop/catalog", "keyPrefix": "catalog:", "ttl": "1h"}
                """))) {
            kit.redtier().redis().counter("items").add(3);

            assertThat(kit.redtier().redis("catalog").counter("items").get()).isEqualTo(3);
            assertThat(kit.redtier().redis("carts").counter("items").get()).isZero();
        }
    }
}
