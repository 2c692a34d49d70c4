package io.redtier.compiler.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.compiler.model.PolicyExceptions;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.crdschema.InvalidObjectException;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Defaults and bounds of the same fields stand in the CustomResourceDefinitions, in the decoder of policy documents and in their
 * published schema. Fields are named without their entry: {@code caches/nearCache/ttl}.
 */
class PolicyContractTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Where a missing value is not the default of the CustomResourceDefinition, and why. */
    private static final Map<String, String> OTHER_DEFAULTS =
            Map.of("caches/ttlJitterPercent", "0 in released documents; the operator always writes the value");

    private static final List<String> DURATIONS = List.of("0s", "1ms", "99ms", "100ms", "999ms", "1s", "3s");
    private static final List<String> SIZES = List.of("0", "1", "63", "64");
    private static final List<String> SECTIONS = List.of("caches", "locks", "queues", "limits");
    private static final JsonNode PUBLISHED =
            PolicyDefinition.yaml(PolicyDefinition.read(Path.of("../../docs/policy-document.schema.json")));

    private static final PolicyDefinition CACHES = PolicyDefinition.of("cachepolicies", CachePolicy.class, """
            keyPrefix: "catalog:"
            caches:
              plain: {ttl: 1h}
              stale: {ttl: 1h, staleIfError: {freshFor: 1m}}
              near: {ttl: 1h, nearCache: {}, warmUp: {}, onRedisFailure: {mode: ServeStale}, http: {paths: [/]}}
              behind: {ttl: 1h, strategy: WriteBehind, writeBehind: {}, loadLimit: {maxConcurrent: 1}}
            locks: {lock: {lease: 10s}}
            queues: {queue: {}}
            """, """
            keyPrefix: "catalog:"
            caches:
              ahead:
                strategy: RefreshAhead
                ttl: 1h
                ttlJitterPercent: 1
                negativeTtl: 1s
                refreshAhead: {threshold: 1ms}
                stampedeProtection: {mode: Probabilistic, lease: 1h, maxWait: 0s, beta: 1}
                storage: {maxValueSize: 1Mi, compressAbove: 1Ki}
                nearCache: {maxEntries: 1, ttl: 1s}
                onRedisFailure: {mode: ServeStale, staleFor: 1s, purgeOnOverflow: true}
                warmUp: {limit: 1}
                loadLimit: {maxConcurrent: 1, maxQueued: 1, queueTimeout: 1s}
              stale:
                ttl: 1h
                staleIfError: {freshFor: 100ms, retryAfter: 1s}
              behind:
                ttl: 1h
                strategy: WriteBehind
                writeBehind: {flushInterval: 1s, batchSize: 1, maxPending: 1, maxAttempts: 1}
            locks:
              lock: {lease: 1s, maxWait: 1s, minReplicasAcked: 1}
            queues:
              queue:
                workers: 1
                maxAttempts: 1
                backoff: {initial: 1ms, factor: 1, max: 1h}
                visibilityTimeout: 1s
                timeout: 1s
                keepCompleted: 1s
                maxDeadLetters: 5
                paused: true
                rate: {limit: 1, window: 1s}
            """);

    private static final PolicyDefinition LIMITS =
            PolicyDefinition.of("ratelimitpolicies", RateLimitPolicy.class, """
            limits:
              limit: {algorithm: FixedWindow, rate: {limit: 1, window: 1m}, key: [{from: ClientIp}], reservation: {}}
            """, """
            limits:
              a-window:
                algorithm: FixedWindow
                rate: {limit: 1000000000, window: 1m}
                key: [{from: ClientIp}]
                cost: 1
                response: {status: 429}
                reservation: {percent: 5}
              bucket: {algorithm: TokenBucket, rate: {limit: 1, window: 1s, burst: 1}, key: [{from: ClientIp}]}
              queue: {algorithm: LeakyBucket, rate: {limit: 1, window: 1s, queueSize: 1}, key: [{from: ClientIp}]}
              permits: {algorithm: Concurrency, rate: {limit: 1}, lease: 3s, key: [{from: ClientIp}]}
            """);

    @Test
    void aMissingValueIsTheDefault() throws InvalidObjectException {
        Set<String> different = new TreeSet<>();
        for (PolicyDefinition kind : List.of(CACHES, LIMITS)) {
            Map<String, JsonNode> missing = entries(kind.read(kind.shortest()));
            Map<String, JsonNode> defaulted = entries(kind.read(kind.schema().admit(kind.shortest(), null)));
            missing.keySet().removeAll(values(kind.shortest().get("spec")).keySet());
            missing.forEach((path, value) -> {
                String field = path.replaceFirst("/[^/]+", "");
                if (!value.equals(defaulted.get(path))) {
                    different.add(field);
                }
                assertThat(text(value))
                        .as("what policy-document.schema.json says of " + field)
                        .isEqualTo(describedDefault(published(field), text(value)));
            });
        }
        assertThat(different).isEqualTo(OTHER_DEFAULTS.keySet());
    }

    @Test
    void boundsAreTheSame() {
        List<String> refused = new ArrayList<>();
        List<String> misdescribed = new ArrayList<>();
        Set<String> wider = new TreeSet<>();
        for (PolicyDefinition kind : List.of(CACHES, LIMITS)) {
            boundedFields(kind).forEach((field, schema) -> {
                for (JsonNode value : probes(schema, published(field))) {
                    ObjectNode policy = with(kind.complete(), field, value);
                    boolean valid = kind.isValid(policy);
                    boolean decoded = kind.read(policy).validation().errors().isEmpty();
                    if (valid && !decoded) {
                        refused.add(field + ": " + value);
                    } else if (decoded && !valid) {
                        wider.add(field);
                    }
                    if (value.isNumber() && decoded != isWithin(published(field), value.longValue())) {
                        misdescribed.add(field + ": " + value);
                    }
                }
            });
        }
        assertThat(refused).as("valid policies that the decoder refuses").isEmpty();
        assertThat(misdescribed)
                .as("where policy-document.schema.json and the decoder differ")
                .isEmpty();
        assertThat(wider).isEqualTo(PolicyExceptions.fieldsWith("wider"));
    }

    /** Numbers, durations and sizes that both have, with their schemas in the CustomResourceDefinition. */
    private static Map<String, JsonNode> boundedFields(PolicyDefinition kind) {
        Map<String, JsonNode> fields = new TreeMap<>();
        SECTIONS.forEach(section -> fields.putAll(kind.fields(section)));
        fields.entrySet()
                .removeIf(field -> probes(field.getValue()).isEmpty()
                        || published(field.getKey()).isMissingNode());
        return fields;
    }

    /** Values at the bounds of a field and just beyond them; none if it has no such bounds. */
    private static List<JsonNode> probes(JsonNode... schemas) {
        String pattern = schemas[0].path("pattern").asText();
        if (pattern.contains("|ms)")) {
            return DURATIONS.stream()
                    .<JsonNode>map(JSON.getNodeFactory()::textNode)
                    .toList();
        }
        if (pattern.contains("(Ki|")) {
            return SIZES.stream().<JsonNode>map(JSON.getNodeFactory()::textNode).toList();
        }
        if (!Set.of("integer", "number").contains(schemas[0].path("type").asText())) {
            return List.of();
        }
        return Stream.of(schemas)
                .flatMap(schema ->
                        Stream.of("minimum", "maximum", "exclusiveMinimum").map(schema::path))
                .filter(JsonNode::isNumber)
                .flatMapToLong(bound -> LongStream.rangeClosed(bound.longValue() - 1, bound.longValue() + 1))
                .distinct()
                .<JsonNode>mapToObj(JSON.getNodeFactory()::numberNode)
                .toList();
    }

    private static boolean isWithin(JsonNode schema, long value) {
        return value >= schema.path("minimum").asLong(Long.MIN_VALUE)
                && value <= schema.path("maximum").asLong(Long.MAX_VALUE)
                && value > schema.path("exclusiveMinimum").asLong(Long.MIN_VALUE);
    }

    /** The policy with another value in the first entry that has the field. */
    private static ObjectNode with(ObjectNode policy, String field, JsonNode value) {
        ObjectNode changed = policy.deepCopy();
        String section = field.substring(0, field.indexOf('/'));
        String parent = field.substring(section.length(), field.lastIndexOf('/'));
        String name = field.substring(field.lastIndexOf('/') + 1);
        for (JsonNode entry : changed.at("/spec/" + section)) {
            if (entry.at(parent).has(name)) {
                ((ObjectNode) entry.at(parent)).set(name, value);
                return changed;
            }
        }
        throw new AssertionError("the complete policy has no " + field + "; add it there");
    }

    /** What documents have of a policy, apart from where it comes from. */
    private static Map<String, JsonNode> entries(Policy policy) {
        assertThat(policy.validation().errors()).isEmpty();
        PolicyPart part = policy.part();
        ClusterEntry cluster =
                new ClusterEntry(ClusterEntry.Mode.Standalone, List.of("shop.shop.svc:6379"), null, false, "");
        PolicyDocument document = PolicyDocument.of(
                        Given.CATALOG, Map.of("shop/shop", cluster), part.caches(), part.locks(), part.limits())
                .withQueues(part.queues());
        ObjectNode tree =
                (ObjectNode) PolicyDefinition.yaml(new String(PolicyDocuments.write(document), StandardCharsets.UTF_8));
        Map<String, JsonNode> values = values(tree.retain(SECTIONS));
        values.keySet().removeIf(path -> path.matches("[^/]+/[^/]+/(cluster|policy|keyPrefix)"));
        return values;
    }

    /** All that is no object, by its path, such as {@code caches/products/nearCache/ttl}. */
    private static Map<String, JsonNode> values(JsonNode tree) {
        Map<String, JsonNode> values = new TreeMap<>();
        tree.properties().forEach(property -> {
            if (property.getValue().isObject()) {
                values(property.getValue()).forEach((path, value) -> values.put(property.getKey() + "/" + path, value));
            } else {
                values.put(property.getKey(), property.getValue());
            }
        });
        return values;
    }

    /** What the published schema of documents says of a field. */
    private static JsonNode published(String field) {
        String section = field.substring(0, field.indexOf('/'));
        String path = field.substring(section.length()).replace("/", "/properties/");
        return PUBLISHED.at("/$defs/" + section.replaceFirst("s$", "") + path);
    }

    private static String describedDefault(JsonNode schema, String otherwise) {
        return schema.has("default") ? text(schema.get("default")) : otherwise;
    }

    private static String text(JsonNode value) {
        return value.isValueNode() ? value.asText() : value.toString();
    }
}
