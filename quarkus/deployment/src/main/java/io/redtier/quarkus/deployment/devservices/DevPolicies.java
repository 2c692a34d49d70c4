package io.redtier.quarkus.deployment.devservices;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Makes a policy document of what a developer writes: its Redis clusters are in memory, and what only matters on Kubernetes may
 * be left out. Pure functions.
 */
final class DevPolicies {
    /** The file, among the resources of the application. */
    static final String FILE = "redtier/policies.json";

    private static final JsonMapper JSON = new JsonMapper();
    private static final String CLUSTER = "cluster";
    private static final String CLUSTERS = "clusters";
    private static final String KEY_PREFIX = "keyPrefix";
    private static final List<String> SECTIONS = List.of("caches", "locks", "queues", "limits");

    private DevPolicies() {}

    /**
     * The document.
     *
     * @param written    what is in the file
     * @param generation higher than that of the one before
     * @param addresses  {@code host:port} of the Redis for the name of a cluster
     * @throws IOException              if it is no JSON
     * @throws IllegalArgumentException with all that is wrong with it
     */
    static PolicyDocument document(byte[] written, long generation, UnaryOperator<String> addresses)
            throws IOException {
        if (!(JSON.readTree(written) instanceof ObjectNode tree)) {
            throw new IllegalArgumentException(
                    "the file is not a JSON object; use the form {\"caches\": {\"products\": {\"ttl\": \"1h\"}}}");
        }
        tree.remove("revision");
        tree.put("schemaVersion", tree.path("schemaVersion").asInt(1)).put("generation", generation);
        if (!tree.has("workload")) {
            tree.putObject("workload")
                    .put("namespace", "dev")
                    .put("kind", "Deployment")
                    .put("name", "app");
        }
        Set<String> clusters = new TreeSet<>();
        tree.path(CLUSTERS).fieldNames().forEachRemaining(clusters::add);
        for (String section : SECTIONS) {
            tree.path(section).properties().forEach(entry -> {
                if (entry.getValue() instanceof ObjectNode policy) {
                    complete(section, entry.getKey(), policy);
                    clusters.add(policy.path(CLUSTER).asText());
                }
            });
        }
        ObjectNode inMemory = tree.putObject(CLUSTERS);
        clusters.forEach(name -> inMemory.putObject(name)
                .put("mode", "Standalone")
                .putArray("endpoints")
                .add(addresses.apply(name)));
        return PolicyDocuments.read(bytes(tree));
    }

    private static void complete(String section, String name, ObjectNode policy) {
        if (!policy.has(CLUSTER)) {
            policy.put(CLUSTER, "dev/redis");
        }
        if (!policy.has(KEY_PREFIX)) {
            policy.put(KEY_PREFIX, (section.equals("limits") ? "rl:dev:app:" + name : "app") + ":");
        }
    }

    private static byte[] bytes(JsonNode tree) throws JsonProcessingException {
        return JSON.writeValueAsBytes(tree);
    }
}
