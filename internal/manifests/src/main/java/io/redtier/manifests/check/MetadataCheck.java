package io.redtier.manifests.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.crdschema.Cause;
import io.redtier.crdschema.MetadataRules;
import io.redtier.crdschema.UnknownField;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Checks and completes {@code metadata}, which the schema of a CRD does not describe. */
final class MetadataCheck {

    private static final List<String> FIELDS = List.of(
            "annotations",
            "creationTimestamp",
            "deletionGracePeriodSeconds",
            "deletionTimestamp",
            "finalizers",
            "generateName",
            "generation",
            "labels",
            "managedFields",
            "name",
            "namespace",
            "ownerReferences",
            "resourceVersion",
            "selfLink",
            "uid");
    private static final int MAX_ANNOTATIONS = 256 << 10;
    private static final int MAX_NAME_PREFIX = 58;

    private MetadataCheck() {}

    static List<UnknownField> unknownFields(ObjectNode object) {
        return object.path("metadata")
                .propertyStream()
                .filter(field -> !FIELDS.contains(field.getKey()))
                .map(field -> new UnknownField("metadata." + field.getKey(), field.getKey(), FIELDS))
                .toList();
    }

    /** Sets the namespace and a generated name in the object, and returns the errors of its metadata. */
    static List<Cause> complete(ObjectNode object, String namespace) {
        List<Cause> causes = new ArrayList<>();
        ObjectNode metadata = object.get("metadata") instanceof ObjectNode given ? given : object.putObject("metadata");
        List.of("name", "namespace", "generateName").forEach(name -> checkString(name, metadata.path(name), causes));
        List.of("labels", "annotations").forEach(name -> checkStrings(name, metadata.path(name), causes));
        String name = metadata.path("name").asText("");
        String prefix = metadata.path("generateName").asText("");
        if (name.isEmpty() && prefix.isEmpty()) {
            causes.add(new Cause(
                    "FieldValueRequired", "metadata.name", "Required value: name or generateName is required"));
        } else if (name.isEmpty()) {
            name = prefix.substring(0, Math.min(prefix.length(), MAX_NAME_PREFIX)) + "xxxxx";
        }
        if (!name.isEmpty() && !MetadataRules.isSubdomain(name)) {
            causes.add(invalid(
                    "name",
                    name,
                    name.length() > 253 ? "must be no more than 253 characters" : MetadataRules.SUBDOMAIN_RULE));
        }
        if (!MetadataRules.isSubdomain(namespace) || namespace.contains(".") || namespace.length() > 63) {
            causes.add(invalid("namespace", namespace, "use at most 63 lowercase letters, digits and '-'"));
        }
        metadata.put("name", name).put("namespace", namespace);
        // For custom resources, the API server only warns about the names of finalizers.
        MetadataRules.violations(object).stream()
                .filter(cause -> !cause.field().startsWith("metadata.finalizers"))
                .forEach(causes::add);
        if (size(metadata.path("annotations")) > MAX_ANNOTATIONS) {
            causes.add(new Cause(
                    "FieldValueTooLong",
                    "metadata.annotations",
                    "Too long: may not be more than " + MAX_ANNOTATIONS + " bytes"));
        }
        return causes;
    }

    private static void checkStrings(String field, JsonNode map, List<Cause> causes) {
        if (!map.isObject() && !map.isMissingNode() && !map.isNull()) {
            causes.add(
                    new Cause("FieldValueTypeInvalid", "metadata." + field, "must be a mapping, such as {app: shop}"));
        }
        map.properties().forEach(entry -> checkString(field + "." + entry.getKey(), entry.getValue(), causes));
    }

    private static void checkString(String field, JsonNode value, List<Cause> causes) {
        if (!value.isTextual() && !value.isMissingNode() && !value.isNull()) {
            causes.add(new Cause("FieldValueTypeInvalid", "metadata." + field, "must be a string; quote the value"));
        }
    }

    private static long size(JsonNode map) {
        return map.propertyStream()
                .mapToLong(
                        entry -> (entry.getKey() + entry.getValue().asText("")).getBytes(StandardCharsets.UTF_8).length)
                .sum();
    }

    private static Cause invalid(String field, String value, String rule) {
        return new Cause("FieldValueInvalid", "metadata." + field, "Invalid value: \"" + value + "\": " + rule);
    }
}
