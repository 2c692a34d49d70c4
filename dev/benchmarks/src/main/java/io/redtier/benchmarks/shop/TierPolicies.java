package io.redtier.benchmarks.shop;

/** What the operator would write for an app that caches products and searches. */
final class TierPolicies {
    private TierPolicies() {}

    /**
     * The document; its caches keep values for longer than the benchmark takes.
     *
     * @param app   its name, with which its keys begin
     * @param redis host and port
     */
    static String document(String app, String redis) {
        return """
                { "schemaVersion": 1, "generation": 1,
                  "workload": {"namespace": "shop", "kind": "Deployment", "name": "%1$s"},
                  "clusters": {"shop/shop": {"mode": "Standalone", "endpoints": ["%2$s"]}},
                  "caches": {
                    "products": {"cluster": "shop/shop", "policy": "shop/%1$s", "keyPrefix": "%1$s:", "ttl": "4h"},
                    "searches": {"cluster": "shop/shop", "policy": "shop/%1$s", "keyPrefix": "%1$s:", "ttl": "4h", "tags": {}}}}
                """.formatted(app, redis);
    }
}
