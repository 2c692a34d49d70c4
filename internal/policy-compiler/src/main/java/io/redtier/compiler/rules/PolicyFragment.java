package io.redtier.compiler.rules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.StampedeProtection;
import io.redtier.runtime.document.CacheEntry.Strategy;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import java.nio.charset.StandardCharsets;

/** A document of one policy's entries alone, built as JSON to be checked by the document's decoder. */
final class PolicyFragment {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int DEFAULT_JITTER_PERCENT = 10;

    private final PolicyId id;
    private final ObjectNode root = JSON.createObjectNode();

    PolicyFragment(PolicyId id) {
        this.id = id;
        root.put("schemaVersion", PolicyDocument.SCHEMA_VERSION).put("generation", 0);
        root.putObject("workload")
                .put("namespace", id.namespace())
                .put("kind", id.kind().text())
                .put("name", id.name());
    }

    /** Adds an entry with its origin and returns it for completion. */
    ObjectNode add(String section, String name, ClusterId cluster, JsonNode spec) {
        // The decoder wants every cluster described; whether it exists and how it is reached is not decided here.
        root.withObjectProperty("clusters")
                .putObject(cluster.text())
                .put("mode", "Standalone")
                .putArray("endpoints")
                .add("unknown:1");
        ObjectNode entry = root.withObjectProperty(section).putObject(name);
        if (spec.isObject()) {
            entry.setAll((ObjectNode) spec.deepCopy());
        }
        entry.remove("clusterRef");
        entry.put("cluster", cluster.text());
        entry.put("policy", id.source());
        return entry;
    }

    /** Adds what a limit takes from its policy. */
    void limit(ObjectNode entry, String name, JsonNode policySpec) {
        entry.put("keyPrefix", KeySchema.limitPrefix(id.namespace(), id.name(), name));
        if (isSuspended(policySpec)) {
            entry.put("mode", LimitEntry.Mode.Shadow.name());
        }
        inherit(entry, "jwt", policySpec.path("jwt"));
        inherit(entry, "mode", policySpec.path("mode"));
        inherit(entry, "onRedisFailure", policySpec.path("defaults").path("onRedisFailure"));
    }

    /** Removes from a cache with {@code onlyCopy} the defaults that the API server has filled in, and that it overrides. */
    static void removeOverriddenDefaults(ObjectNode entry) {
        if (!entry.path("onlyCopy").asBoolean()) {
            return;
        }
        if (entry.path("ttlJitterPercent").asInt() == DEFAULT_JITTER_PERCENT) {
            entry.remove("ttlJitterPercent");
        }
        if (entry.at("/onRedisFailure/mode").asText().equals(CacheEntry.OnRedisFailure.Mode.Bypass.name())) {
            entry.withObjectProperty("onRedisFailure").remove("mode");
        }
    }

    static boolean isSuspended(JsonNode policySpec) {
        return policySpec.path("suspend").asBoolean(false);
    }

    /**
     * Returns the entry of a cache whose policy is suspended: every read calls the loader, and waits for no other load.
     * The cache stays in the document, because write-behind changes and the app's keys under the prefix depend on it.
     * A cache with {@code onlyCopy} has no origin to read from, so it stays as it is.
     */
    static CacheEntry suspended(CacheEntry cache) {
        if (cache.onlyCopy()) {
            return cache;
        }
        StampedeProtection protection = cache.stampedeProtection();
        return CacheEntry.builder(cache.cluster(), cache.keyPrefix(), cache.ttl())
                .policy(cache.policy())
                .strategy(cache.strategy() == Strategy.WriteBehind ? Strategy.WriteBehind : Strategy.CacheAside)
                .stampedeProtection(new StampedeProtection(
                        StampedeProtection.Mode.None, protection.lease(), protection.maxWait(), protection.beta()))
                .storage(cache.storage())
                .readFrom(cache.readFrom())
                .writeBehind(cache.writeBehind())
                .onRedisFailure(new CacheEntry.OnRedisFailure(
                        CacheEntry.OnRedisFailure.Mode.Bypass,
                        null,
                        cache.onRedisFailure().purgeOnOverflow()))
                .suspended(true)
                .tags(cache.tags())
                .loadLimit(cache.loadLimit())
                .build();
    }

    /**
     * Checks and reads it.
     *
     * @throws io.redtier.runtime.document.InvalidDocumentException with everything that is wrong
     */
    PolicyDocument read() {
        try {
            return PolicyDocuments.read(JSON.writeValueAsString(root).getBytes(StandardCharsets.UTF_8));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree of JSON nodes is always written", e);
        }
    }

    private static void inherit(ObjectNode entry, String field, JsonNode value) {
        if (!entry.hasNonNull(field) && !value.isMissingNode() && !value.isNull()) {
            entry.set(field, value);
        }
    }
}
