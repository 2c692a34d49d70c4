package io.redtier.operator.apiclient;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crdschema.CrdSchema;
import io.redtier.crdschema.InvalidObjectException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;

/** Generates objects that the API server accepts, with values at the edges of their schemas. */
public final class SchemaEdges {

    public static final long SEED = Long.getLong("edges.seed", 1);
    public static final List<Class<? extends HasMetadata>> KINDS = List.of(
            RedisCluster.class, RedisBackup.class, ExternalRedis.class, CachePolicy.class, RateLimitPolicy.class);

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TARGET = "clusterRef: {name: shop}, targetRefs: [{kind: Deployment, name: app}], ";
    private static final Map<String, String> SPECS = Map.of(
            "RedisCluster", """
            mode: Sentinel, version: '7.0', replicas: 2, memory: {maxMemory: 64Mi}, autoscaling: {maxReplicas: 3},
            persistence: {mode: AppendOnly, size: 1Gi}, scheduling: {nodeSelector: {pool: missing}},
            backup: {destination: {pvc: {claimName: missing}}}""",
            "RedisBackup", "clusterRef: {name: missing}",
            "ExternalRedis", "mode: Standalone, endpoints: [{host: 127.0.0.1}], auth: {secretRef: {name: missing}}",
            "CachePolicy", TARGET + "keyPrefix: 'edge:', caches: {one: {ttl: 1h}}, locks: {one: {}}, queues: {one: {}}",
            "RateLimitPolicy",
                    TARGET
                            + "limits: {one: {algorithm: TokenBucket, rate: {limit: 1, window: 1m}, key: [{from: ClientIp}]}}");

    /** These keep pods from starting and the operator from connecting. */
    private static final Pattern FIXED = Pattern.compile("/spec/(scheduling/nodeSelector|endpoints/0/host).*");

    private final Class<? extends HasMetadata> kind;
    private final CrdSchema validation;
    private final List<Edge> edges = new ArrayList<>();

    record Edge(String pointer, JsonNode value, JsonNode schema) {}

    public SchemaEdges(Class<? extends HasMetadata> kind) throws IOException {
        this.kind = kind;
        CustomResourceDefinition crd = Serialization.unmarshal(
                Files.readString(Path.of("../crds", HasMetadata.getFullResourceName(kind) + "-v1.yml")),
                CustomResourceDefinition.class);
        validation = CrdSchema.of(crd, "v1alpha1");
        JsonNode schema =
                JSON.valueToTree(crd.getSpec().getVersions().get(0).getSchema().getOpenAPIV3Schema());
        collect("/spec", schema.at("/properties/spec"));
    }

    List<Edge> edges() {
        return edges;
    }

    /** Tries a number of random edges, and keeps those that pass the validation. */
    public ObjectNode generate(String name, int attempts, Random random) throws InvalidObjectException {
        ObjectNode object = validation.admit(base(name), null);
        for (int i = 0; i < attempts; i++) {
            ObjectNode changed = with(object, edges.get(random.nextInt(edges.size())));
            object = isAccepted(changed) ? changed : object;
        }
        return object;
    }

    boolean isAccepted(ObjectNode object) {
        try {
            return validation.admit(object, null) != null;
        } catch (InvalidObjectException e) {
            return false;
        }
    }

    ObjectNode base(String name) {
        return Serialization.unmarshal(
                "apiVersion: redtier.io/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec: {%s}"
                        .formatted(kind.getSimpleName(), name, SPECS.get(kind.getSimpleName())),
                ObjectNode.class);
    }

    static ObjectNode with(ObjectNode original, Edge edge) {
        ObjectNode object = original.deepCopy();
        int last = edge.pointer().lastIndexOf('/');
        String parent = edge.pointer().substring(0, last);
        String field = edge.pointer().substring(last + 1);
        if (field.equals("0")) {
            object.withArray(parent).removeAll().add(edge.value());
        } else {
            object.withObject(parent).set(field, edge.value());
        }
        return object;
    }

    private void collect(String pointer, JsonNode schema) {
        if (FIXED.matcher(pointer).matches()) {
            return;
        }
        values(schema).forEach(value -> edges.add(new Edge(pointer, JSON.valueToTree(value), schema)));
        schema.path("properties")
                .properties()
                .forEach(field -> collect(pointer + "/" + field.getKey(), field.getValue()));
        if (schema.has("items")) {
            collect(pointer + "/0", schema.get("items"));
        }
        if (schema.has("additionalProperties")) {
            boolean isResources = schema.at("/additionalProperties/x-kubernetes-int-or-string")
                    .asBoolean();
            collect(pointer + (isResources ? "/memory" : "/one"), schema.get("additionalProperties"));
            if (schema.at("/additionalProperties/type").asText().equals("string")) {
                edges.add(new Edge(pointer + "/" + "k".repeat(5000), JSON.valueToTree("v"), schema));
            }
        }
        if (schema.path("x-kubernetes-preserve-unknown-fields").asBoolean()) {
            ObjectNode deep = JSON.createObjectNode();
            deep.withObject("/x".repeat(TolerantSerialization.MAX_DEPTH));
            edges.add(new Edge(pointer + "/deep", deep, schema));
        }
    }

    private static List<?> values(JsonNode schema) {
        if (schema.has("enum")) {
            return schema.get("enum").valueStream().toList();
        }
        if (schema.path("x-kubernetes-int-or-string").asBoolean()) {
            return List.of(0, Long.MIN_VALUE, Long.MAX_VALUE, "", "1n", "999999Ti", "100Ei", "1e9999", "many");
        }
        int longest = Math.min(schema.path("maxLength").asInt(5000), 5000);
        return switch (schema.path("type").asText()) {
            case "integer" ->
                List.of(
                        schema.path("minimum").asLong(Long.MIN_VALUE),
                        schema.path("maximum").asLong(Long.MAX_VALUE));
            case "number" ->
                List.of(
                        Double.MIN_VALUE,
                        schema.path("minimum").asDouble(-Double.MAX_VALUE),
                        schema.path("maximum").asDouble(Double.MAX_VALUE));
            case "boolean" -> List.of(true, false);
            case "string" ->
                List.of("", "a".repeat(longest), "9".repeat(longest), "é\"\n%s{", "1ms", "99999h", "999999Ti");
            default -> List.of();
        };
    }
}
