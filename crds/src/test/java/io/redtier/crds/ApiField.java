package io.redtier.crds;

import static io.redtier.crds.Markdown.code;
import static io.redtier.crds.Markdown.codes;
import static io.redtier.crds.Markdown.prose;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.StreamSupport;

/**
 * A field of a CRD as the API reference describes it. Fields that are described alike are equal, wherever they are.
 *
 * @param values the allowed values; empty unless the field is an enum
 * @param childPrefix what stands between the path of this field and the name of a child
 */
record ApiField(
        String name,
        String type,
        String defaultValue,
        List<String> values,
        List<String> constraints,
        String description,
        String childPrefix,
        List<ApiField> children) {

    /** Fields of Kubernetes types. Their nested fields have no descriptions in the CRDs. */
    private static final Map<String, String> KUBERNETES_TYPES =
            Map.of("tolerations", "Toleration", "selector", "LabelSelector", "conditions", "Condition");

    /** Returns the root of a schema. Fails if a validation rule names a field that gets no row. */
    static ApiField root(JsonNode schema, ShortRules shortRules) {
        Reader reader = new Reader(shortRules, new HashMap<>());
        ApiField root = reader.read("", "", schema, false);
        if (!reader.rules().isEmpty()) {
            throw new IllegalArgumentException("no row for the rules " + reader.rules());
        }
        return root;
    }

    ApiField child(String childName) {
        return children.stream()
                .filter(child -> child.name.equals(childName))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + " has no field " + childName));
    }

    /** Returns the number of nested fields at any depth. */
    int descendants() {
        return children.stream().mapToInt(child -> 1 + child.descendants()).sum();
    }

    static List<String> texts(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false)
                .map(JsonNode::asText)
                .toList();
    }

    /** @param rules the short forms that wait for their field, by path; a parent can have rules for its children */
    private record Reader(ShortRules shortRules, Map<String, Set<String>> rules) {

        ApiField read(String path, String name, JsonNode schema, boolean required) {
            JsonNode element = element(schema);
            String childPrefix = !element.isObject() ? "." : schema.has("items") ? "[]." : ".<name>.";
            collectRules(path, path, schema);
            collectRules(path, path + childPrefix.substring(0, childPrefix.length() - 1), element);

            String foreign = schema.path("type").asText().equals("string") ? null : KUBERNETES_TYPES.get(name);
            String type = foreign == null ? typeOf(schema) : typeOf(schema).replace("object", "Kubernetes " + foreign);
            JsonNode value = schema.path("default");
            String defaultValue = value.isValueNode() ? value.asText() : value.toString();
            String described = schema.path("description")
                    .asText()
                    .replace(RequiredRules.MARK, "")
                    .replace(" Default: " + defaultValue + ".", "");

            List<String> constraints = new ArrayList<>(required ? List.of("required") : List.of());
            constraints.addAll(limits(schema));
            if (!limits(element).isEmpty()) {
                constraints.add("each: " + String.join(", ", limits(element)));
            }
            StringBuilder description = new StringBuilder(prose(described));
            String alreadySaid = (type + " " + described).toLowerCase(Locale.ROOT);
            for (String rule : rules.getOrDefault(path, Set.of())) {
                if (alreadySaid.contains(rule.toLowerCase(Locale.ROOT))) {
                    continue;
                }
                if (rule.endsWith(".")) {
                    description.append(' ').append(rule);
                } else {
                    constraints.add(rule);
                }
            }
            rules.remove(path);

            return new ApiField(
                    name,
                    type,
                    defaultValue,
                    texts(schema.path("enum")),
                    constraints,
                    description.toString().strip(),
                    childPrefix,
                    foreign == null ? children(path + childPrefix, element.isObject() ? element : schema) : List.of());
        }

        private List<ApiField> children(String prefix, JsonNode object) {
            List<String> required = texts(object.path("required"));
            List<ApiField> children = new ArrayList<>();
            for (Map.Entry<String, JsonNode> child : object.path("properties").properties()) {
                String name = child.getKey();
                children.add(read(
                        prefix + name, name, child.getValue(), required.contains(name) || isMarked(child.getValue())));
            }
            return children;
        }

        /** A rule without a fieldPath belongs to {@code row}, because the items of a list have no row. */
        private void collectRules(String row, String path, JsonNode schema) {
            for (JsonNode rule : schema.path("x-kubernetes-validations")) {
                if (RequiredRules.MESSAGES.containsValue(rule.path("message").asText())) {
                    continue;
                }
                String field =
                        rule.has("fieldPath") ? path + rule.get("fieldPath").asText() : row;
                rules.computeIfAbsent(field, any -> new LinkedHashSet<>())
                        .addAll(
                                rule.has("message")
                                        ? shortRules.of(rule.get("message").asText())
                                        : List.of("must satisfy "
                                                + code(rule.path("rule").asText())));
            }
        }
    }

    /** Returns the schema of a list's items or a map's values, or a missing node. */
    private static JsonNode element(JsonNode schema) {
        return schema.has("items") ? schema.get("items") : schema.path("additionalProperties");
    }

    private static boolean isMarked(JsonNode schema) {
        return schema.path("description").asText().startsWith(RequiredRules.MARK);
    }

    private static boolean isDuration(JsonNode schema) {
        return schema.path("pattern").asText().equals(Durations.PATTERN);
    }

    private static String typeOf(JsonNode schema) {
        if (schema.path("x-kubernetes-int-or-string").asBoolean()) {
            return "integer or string";
        }
        if (element(schema).isObject()) {
            return (schema.has("items") ? "list of " : "map of ") + typeOf(element(schema));
        }
        return isDuration(schema) ? "duration" : schema.path("type").asText("any");
    }

    /** The notation describes the pattern of a duration once. That pattern also bounds the length. */
    private static List<String> limits(JsonNode schema) {
        if (isDuration(schema)) {
            return List.of();
        }
        List<String> limits = new ArrayList<>();
        if (schema.has("enum")) {
            limits.add("one of " + codes(texts(schema.get("enum"))));
        }
        limits.addAll(range(schema.get("minimum"), schema.get("maximum"), ""));
        limits.addAll(range(schema.get("minLength"), schema.get("maxLength"), " characters"));
        limits.addAll(range(schema.get("minItems"), schema.get("maxItems"), " items"));
        limits.addAll(range(schema.get("minProperties"), schema.get("maxProperties"), " entries"));
        if (schema.has("pattern")) {
            limits.add("pattern " + code(schema.get("pattern").asText()));
        }
        return limits;
    }

    private static List<String> range(JsonNode min, JsonNode max, String unit) {
        if (min == null) {
            return max == null ? List.of() : List.of("at most " + number(max) + unit);
        }
        return List.of((max == null ? "at least " + number(min) : number(min) + " to " + number(max)) + unit);
    }

    private static String number(JsonNode number) {
        return number.decimalValue().stripTrailingZeros().toPlainString();
    }
}
