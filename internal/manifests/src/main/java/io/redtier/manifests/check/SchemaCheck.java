package io.redtier.manifests.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.crds.ApiVersions;
import io.redtier.crdschema.Cause;
import io.redtier.crdschema.CrdSchema;
import io.redtier.crdschema.InvalidObjectException;
import io.redtier.crdschema.UnknownField;
import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.Finding.Severity;
import io.redtier.manifests.read.Manifest;
import io.redtier.manifests.read.SyntaxErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks a resource as the API server checks a new object, with kubectl's strict field validation. Pure. */
final class SchemaCheck {

    private static final String STABLE = ResourceKind.GROUP + "/" + ApiVersions.STABLE;
    private static final List<String> VERSIONS = List.of(STABLE, ResourceKind.GROUP + "/" + ApiVersions.STORAGE);
    private static final List<String> KINDS =
            Stream.of(ResourceKind.values()).map(Enum::name).toList();

    private SchemaCheck() {}

    /** Other projects have kinds with the same names, so a kind counts only without a group or with a misspelled one. */
    static boolean isMeantForRedtier(Manifest manifest) {
        String group = manifest.group();
        return group.equals(ResourceKind.GROUP)
                || KINDS.contains(manifest.kind())
                        && (group.isEmpty()
                                || group.contains("redtier")
                                || Spelling.closest(group, List.of(ResourceKind.GROUP))
                                        .isPresent());
    }

    /** Returns the resource, or adds its errors to the findings. */
    static Optional<Resource> admit(Manifest manifest, List<Finding> findings) {
        List<Finding> errors = new ArrayList<>(typeErrors(manifest));
        Optional<Resource> resource = errors.isEmpty()
                ? admit(manifest, ResourceKind.named(manifest.kind()).orElseThrow(), errors, findings)
                : Optional.empty();
        findings.addAll(errors);
        return resource;
    }

    private static List<Finding> typeErrors(Manifest manifest) {
        List<Finding> errors = new ArrayList<>();
        if (!VERSIONS.contains(manifest.apiVersion())) {
            errors.add(manifest.finding(
                    Severity.error,
                    "UnknownVersion",
                    "apiVersion: " + unknown(manifest.apiVersion()) + "use " + STABLE));
        }
        if (!KINDS.contains(manifest.kind())) {
            errors.add(manifest.finding(
                    Severity.error,
                    "UnknownKind",
                    "kind: " + unknown(manifest.kind()) + Spelling.remedy(manifest.kind(), KINDS)));
        }
        return errors;
    }

    private static String unknown(String value) {
        return value.isEmpty() ? "is missing; " : "\"" + value + "\" is unknown; ";
    }

    private static Optional<Resource> admit(
            Manifest manifest, ResourceKind kind, List<Finding> errors, List<Finding> warnings) {
        ObjectNode sent = manifest.json().deepCopy();
        removeNulls(sent);
        CrdSchema schema = kind.schema();
        List<UnknownField> rejected = unknownFields(sent, schema);
        rejected.forEach(field -> errors.add(finding(manifest, field, schema, Severity.error)));
        unknownFields(manifest.json(), schema).stream()
                .filter(field -> !rejected.contains(field))
                .forEach(field -> warnings.add(finding(manifest, field, schema, Severity.warning)));
        MetadataCheck.complete(sent, manifest.namespace()).forEach(cause -> errors.add(error(manifest, cause, schema)));
        List<Finding> hugeQuantities = ValueCheck.ofQuantities(manifest);
        if (!hugeQuantities.isEmpty()) {
            // The rules of the CRD would calculate with them.
            errors.addAll(hugeQuantities);
            return Optional.empty();
        }
        try {
            ObjectNode stored = schema.admit(sent, null);
            return errors.isEmpty() ? typed(manifest, stored, kind, errors) : Optional.empty();
        } catch (InvalidObjectException e) {
            Stream.concat(e.causes().stream(), schema.hiddenViolations(sent, e.causes()).stream())
                    .distinct()
                    .forEach(cause -> errors.add(error(manifest, cause, schema)));
            return Optional.empty();
        }
    }

    /** {@code kubectl apply} does not send fields without a value, so the API server cannot reject them. */
    private static void removeNulls(JsonNode json) {
        if (json instanceof ObjectNode object) {
            object.removeNulls();
        }
        json.forEach(SchemaCheck::removeNulls);
    }

    private static List<UnknownField> unknownFields(ObjectNode object, CrdSchema schema) {
        return Stream.concat(
                        MetadataCheck.unknownFields(object).stream(), schema.describeUnknownFields(object).stream())
                .toList();
    }

    private static Optional<Resource> typed(
            Manifest manifest, JsonNode stored, ResourceKind kind, List<Finding> errors) {
        try {
            return Optional.of(new Resource(manifest, ResourceKind.JSON.convertValue(stored, kind.type())));
        } catch (IllegalArgumentException e) {
            errors.add(manifest.finding(
                    Severity.error, "FieldValueInvalid", TypeError.of("", e).message()));
            return Optional.empty();
        }
    }

    private static Finding finding(Manifest manifest, UnknownField field, CrdSchema schema, Severity severity) {
        String remedy;
        if (field.name().contains("{{")) {
            remedy = SyntaxErrors.TEMPLATE;
        } else if (SyntaxErrors.hasSpecialSpace(field.name())) {
            remedy = "it has a no-break space, so indent it with normal spaces";
        } else if (field.name().contains(":")) {
            remedy = "add a space after the colon";
        } else if (field.path().equals(field.name())) {
            remedy = Spelling.remedy(field.name(), List.of("apiVersion", "kind", "metadata", "spec"));
        } else {
            remedy = field.known().isEmpty() ? "remove it" : remedy(field, schema);
        }
        return manifest.findingAt(
                field.path(), severity, "UnknownField", "unknown field \"" + field.path() + "\"; " + remedy);
    }

    private static String remedy(UnknownField field, CrdSchema schema) {
        String here = Spelling.remedy(field.name(), field.known());
        List<String> places = schema.placesOf(field);
        return places.isEmpty() || Spelling.closest(field.name(), field.known()).isPresent()
                ? here
                : "did you mean " + String.join(" or ", places) + "? Otherwise " + here;
    }

    private static Finding error(Manifest manifest, Cause cause, CrdSchema schema) {
        boolean atRoot = cause.field().equals("<nil>");
        String message =
                atRoot ? cause.message().replaceFirst("^Invalid value: (null: |\"\": )?", "") : cause.toString();
        // A summary of alternatives names its field in quotes.
        String field = atRoot ? message.replace("\"", "") : cause.field();
        return message.startsWith("some validation rules were not checked")
                ? manifest.findingAt("", Severity.unchecked, "RulesSkipped", message)
                : manifest.findingAt(
                        field, Severity.error, cause.reason(), message + hint(cause) + example(cause, schema));
    }

    /** An API server names only the expected type or field, so a user would find the structure one level at a time. */
    private static String example(Cause cause, CrdSchema schema) {
        if (!cause.message().matches("(?s)Required value|.*must be of type (array|object): .*")) {
            return "";
        }
        return cause.field().equals("spec.config")
                ? "; set for example config: {timeout: \"300\"}"
                : schema.example(cause.field()).map(text -> "; " + text).orElse("");
    }

    private static String hint(Cause cause) {
        if (cause.message().matches("(?s)(Invalid|Unsupported) value: \"[^\"]*\\{\\{.*")) {
            return "; " + SyntaxErrors.TEMPLATE;
        }
        if (cause.message().matches("(?s)(Invalid|Unsupported) value: \"[^\"]*\\$\\{.*")) {
            return "; substitute the variable first, as in: flux envsubst < FILE | kubectl redtier check -f -";
        }
        if (cause.message().startsWith("Required value")
                && cause.field().matches("spec\\.(clusterRef|mode|targetRefs)")) {
            return "; if this is a patch, render it first, as in: kubectl kustomize DIR | kubectl redtier check -f -";
        }
        if (cause.message().endsWith("must be of type string: \"boolean\"")) {
            return "; quote the value, because YAML also reads yes, no, on and off as Booleans";
        }
        return cause.message().matches("(?s).*must be of type string: \"(integer|number)\"")
                ? "; quote the value, or add its unit"
                : "";
    }
}
