package io.redtier.sidecar.recovery;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocuments;
import java.io.IOException;
import java.util.List;

/**
 * The policies of a scenario. Leases are shorter than the defaults, because a lease whose reply was lost blocks its key
 * until it expires. The near caches never expire, so only an invalidation replaces their values.
 */
final class Policies {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String DOCUMENT = """
            {"schemaVersion": 1, "generation": 1,
             "workload": {"namespace": "shop", "kind": "Deployment", "name": "catalog"},
             "caches": {
               "plain": {},
               "bulk": {},
               "near": {"nearCache": {"ttl": "1h"}},
               "replicated": {"readFrom": "PreferReplica"},
               "tagged": {"tags": {"enabled": true}, "keyPrefix": "tags:", "policy": "shop/tags"},
               "pending": {"strategy": "WriteBehind", "writeBehind": {"flushInterval": "500ms"}},
               "pages": {"http": {"paths": ["/pages/**"]}, "nearCache": {"ttl": "1h"}}},
             "locks": {"orders": {"lease": "3s", "maxWait": "2s", "fencing": true}},
             "limits": {
               "requests": {"algorithm": "TokenBucket", "rate": {"limit": 1000, "window": "1s"},
                            "key": [{"from": "Query", "name": "user"}], "when": {"paths": ["/limited"]},
                            "onRedisFailure": "Deny", "keyPrefix": "rl:requests:"},
               "exports": {"algorithm": "Concurrency", "rate": {"limit": 1}, "lease": "3s",
                           "key": [{"from": "Query", "name": "user"}], "when": {"paths": ["/exports"]},
                           "onRedisFailure": "Deny", "keyPrefix": "rl:exports:"}}}
            """;

    private Policies() {}

    /** Returns a builder with the default timeouts. The document has one queue for each key. */
    static Redtier.Builder client(Deployment redis) throws IOException {
        ObjectNode document = (ObjectNode) JSON.readTree(DOCUMENT);
        document.putObject("clusters").set("shop/shop", JSON.valueToTree(redis.entry()));
        document.get("caches").forEach(cache -> ((ObjectNode) cache)
                .put("ttl", "1h")
                .putObject("stampedeProtection")
                .put("lease", "3s"));
        ObjectNode queues = document.putObject("queues");
        redis.keys().forEach(key -> queues.putObject(key)
                .put("workers", 1)
                .put("visibilityTimeout", "3s")
                .put("keepCompleted", "1s"));
        for (String section : List.of("caches", "locks", "queues", "limits")) {
            document.get(section).forEach(entry -> addDefaults((ObjectNode) entry));
        }
        return Redtier.builder()
                .bindingDirectory(redis.directory)
                .document(PolicyDocuments.read(JSON.writeValueAsBytes(document)));
    }

    private static void addDefaults(ObjectNode entry) {
        entry.put("cluster", "shop/shop");
        entry.putIfAbsent("policy", entry.textNode("shop/catalog"));
        entry.putIfAbsent("keyPrefix", entry.textNode("catalog:"));
    }
}
