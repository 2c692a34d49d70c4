package io.redtier.benchmarks.features;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.runtime.declared.DeclaredPolicies;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** The policies of all interfaces, as properties. Settings that are not listed have their defaults. */
final class FeaturePolicies {
    private static final String COMMON = """
            caches.values.ttl=1h
            caches.tagged.ttl=1h
            caches.tagged.tags.enabled=true
            locks.payment.lease=10s
            queues.mails.workers=1
            limits.calls.algorithm=fixed-window
            limits.calls.rate.limit=1000000
            limits.calls.rate.window=1h
            limits.calls.key=principal
            limits.calls.when.by-name-only=true
            """;

    private static final String JAVA = """
            command-timeout=5s
            caches.pages.ttl=1h
            caches.files.ttl=1h
            caches.hashes.ttl=1h
            caches.hashes.storage.format=hash
            caches.views.ttl=1h
            caches.views.strategy=write-behind
            limits.log.algorithm=sliding-window-log
            limits.log.rate.limit=100000
            limits.log.rate.window=1h
            limits.log.key=principal
            limits.log.when.by-name-only=true
            """;

    private static final String SIDECAR = """
            caches.responses.ttl=1h
            queues.runs.workers=5
            limits.requests.algorithm=fixed-window
            limits.requests.rate.limit=1000000
            limits.requests.rate.window=1h
            limits.requests.key=Header:X-User-Id
            limits.requests.when.paths=/limited
            """;

    private FeaturePolicies() {}

    static Map<String, String> of(RedisProcess redis) {
        return properties(redis, COMMON + JAVA);
    }

    /** Adds the paths of the cached responses, which no property can set. */
    static PolicyDocument ofSidecar(RedisProcess redis) throws IOException {
        PolicyDocument declared = DeclaredPolicies.of(properties(redis, COMMON + SIDECAR))
                .orElseThrow()
                .document();
        JsonNode tree = PlainJedis.JSON.readTree(PolicyDocuments.write(declared));
        tree.withObject("/caches/responses/http").putArray("paths").add("/pages/**");
        return PolicyDocuments.read(PlainJedis.JSON.writeValueAsBytes(tree)).withGeneration(1);
    }

    private static Map<String, String> properties(RedisProcess redis, String lines) {
        Map<String, String> properties = new HashMap<>(Map.of("redtier.redis.address", redis.address()));
        lines.lines().map(line -> line.split("=", 2)).forEach(pair -> properties.put("redtier." + pair[0], pair[1]));
        return properties;
    }
}
