package io.redtier.runtime.testing;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.testredis.RedisServers;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Instances whose policy has the caches {@code products} and {@code lists}, and a second policy the cache {@code other}. */
public final class TaggedCaches {
    public static final String TAGS = "\"ttl\": \"1h\", \"negativeTtl\": \"1h\", \"tags\": {}";
    public static final String LOG = "catalog:@tags";

    private TaggedCaches() {}

    /** @param endpoints several for a Redis Cluster */
    public static PolicyDocument document(List<String> endpoints, String fields) {
        String json = """
                {"schemaVersion": 1, "generation": 1,
                 "workload": {"namespace": "shop", "kind": "Deployment", "name": "catalog"},
                 "clusters": {"shop/shop": {"mode": "%s", "endpoints": ["%s"]}},
                 "caches": {
                   "products": {"cluster": "shop/shop", "policy": "shop/catalog", "keyPrefix": "catalog:", %3$s},
                   "lists": {"cluster": "shop/shop", "policy": "shop/catalog", "keyPrefix": "catalog:", %3$s},
                   "other": {"cluster": "shop/shop", "policy": "shop/other", "keyPrefix": "other:", %3$s}}}
                """.formatted(
                        endpoints.size() > 1 ? "Cluster" : "Standalone", String.join("\", \"", endpoints), fields);
        return PolicyDocuments.read(json.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a connected instance. */
    public static Redtier instance(List<String> endpoints, String fields) {
        Redtier redtier =
                Instances.patient().document(document(endpoints, fields)).build();
        Instances.awaitConnected(redtier);
        return redtier;
    }

    public static Redtier instance(RedisServers.Server server, String fields) {
        return instance(List.of(server.address()), fields);
    }
}
