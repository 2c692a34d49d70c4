package io.redtier.devcluster.apiserver.kinds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redtier.crdschema.CrdSchema;
import io.redtier.crdschema.Descriptions;
import io.redtier.crdschema.InvalidObjectException;
import io.redtier.devcluster.apiserver.rulecost.RuleBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.StreamSupport;

/** Reads CustomResourceDefinitions. */
public final class CustomKinds {

    private static final KubernetesSerialization TYPES = new KubernetesSerialization();

    /**
     * Results by the definition's spec. Compiling the rules takes a second, and a test JVM gives the same definitions to many clusters.
     */
    private static final Map<JsonNode, Map<JsonNode, CrdSchema>> SCHEMAS = new ConcurrentHashMap<>();

    private static final Set<JsonNode> WITHIN_BUDGET = ConcurrentHashMap.newKeySet();

    /** Set by modules whose tests install Redtier's own definitions, because the module {@code crds} checks their cost. */
    private static final boolean SKIP_BUDGET_ON_CREATE = Boolean.getBoolean("devcluster.skip-rule-budget");

    private CustomKinds() {}

    /**
     * @param crd a CustomResourceDefinition, apiextensions.k8s.io/v1
     * @return its served versions
     * @throws IllegalArgumentException if it is not usable, saying why
     */
    public static List<CustomKind> of(ObjectNode crd) {
        JsonNode spec = crd.path("spec");
        JsonNode names = spec.path("names");
        String kind = names.path("kind").asText();
        Map<JsonNode, CrdSchema> schemas = SCHEMAS.computeIfAbsent(spec.deepCopy(), any -> new ConcurrentHashMap<>());
        String storage = StreamSupport.stream(spec.path("versions").spliterator(), false)
                .filter(version -> version.path("storage").asBoolean())
                .map(version -> version.path("name").asText())
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("must have exactly one version marked as storage version"));
        List<CustomKind> kinds = new ArrayList<>();
        for (JsonNode version : spec.path("versions")) {
            if (!version.path("served").asBoolean()) {
                continue;
            }
            String name = version.path("name").asText();
            Set<String> subresources = new TreeSet<>();
            version.path("subresources").fieldNames().forEachRemaining(subresources::add);
            Kind served = new Kind(
                    spec.path("group").asText(),
                    name,
                    kind,
                    names.path("plural").asText(),
                    names.path("singular").asText(kind.toLowerCase(Locale.ROOT)),
                    texts(names.path("shortNames")),
                    texts(names.path("categories")),
                    "Namespaced".equals(spec.path("scope").asText()),
                    subresources,
                    storage,
                    Kind.STORED_VERBS);
            // Versions that differ only in their descriptions share the compiled rules.
            ObjectNode content = version.<ObjectNode>deepCopy().retain("subresources");
            content.set("schema", Descriptions.removeFrom(version.at("/schema/openAPIV3Schema")));
            CrdSchema schema = schemas.computeIfAbsent(content, any -> CrdSchema.of(typed(crd), name));
            kinds.add(new CustomKind(crd.at("/metadata/name").asText(), served, version, schema));
        }
        return kinds;
    }

    /**
     * @param crd a CustomResourceDefinition
     * @param old the one that it replaces, or null
     * @throws InvalidObjectException if its rules can cost more than an API server allows
     * @throws IllegalArgumentException if a rule does not fit the types of its schema
     */
    public static void checkBudget(ObjectNode crd, ObjectNode old) throws InvalidObjectException {
        if (old != null) {
            RuleBudget.check(typed(crd), typed(old));
        } else if (!SKIP_BUDGET_ON_CREATE && !WITHIN_BUDGET.contains(crd.path("spec"))) {
            RuleBudget.check(typed(crd), null);
            WITHIN_BUDGET.add(crd.path("spec").deepCopy());
        }
    }

    private static CustomResourceDefinition typed(ObjectNode crd) {
        return TYPES.convertValue(crd, CustomResourceDefinition.class);
    }

    /** Sets what the API server's own controllers fill in: the accepted names, the conditions, the stored versions. */
    public static void complete(ObjectNode crd, String now) {
        ObjectNode names = crd.withObject("/spec/names");
        String kind = names.path("kind").asText();
        if (!names.hasNonNull("singular")) {
            names.put("singular", kind.toLowerCase(Locale.ROOT));
        }
        if (!names.hasNonNull("listKind")) {
            names.put("listKind", kind + "List");
        }
        if (!crd.at("/spec").hasNonNull("conversion")) {
            crd.withObject("/spec/conversion").put("strategy", "None");
        }
        ObjectNode status = crd.withObject("/status");
        status.set("acceptedNames", names.deepCopy());
        if (!status.path("conditions").isArray()) {
            ArrayNode conditions = status.putArray("conditions");
            conditions.add(condition("NamesAccepted", "NoConflicts", "no conflicts found", now, crd));
            conditions.add(
                    condition("Established", "InitialNamesAccepted", "the initial names have been accepted", now, crd));
        }
        ArrayNode stored = status.withArray("/storedVersions");
        for (JsonNode version : crd.at("/spec/versions")) {
            String name = version.path("name").asText();
            if (version.path("storage").asBoolean() && !texts(stored).contains(name)) {
                stored.add(name);
            }
        }
    }

    private static ObjectNode condition(String type, String reason, String message, String now, ObjectNode crd) {
        return crd.objectNode()
                .put("type", type)
                .put("status", "True")
                .put("lastTransitionTime", now)
                .put("reason", reason)
                .put("message", message);
    }

    private static List<String> texts(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false)
                .map(JsonNode::asText)
                .toList();
    }
}
