package io.redtier.kubectl.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.redtier.kubectl.report.FieldClasses.Treatment;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Copies what is known to be safe from one of Redtier's resources; see {@link FieldClasses}. Not thread-safe. */
final class ResourceFilter {

    private static final TextNode REMOVED = TextNode.valueOf(Redaction.REMOVED);
    private static final List<String> METADATA = List.of(
            "name",
            "namespace",
            "uid",
            "resourceVersion",
            "generation",
            "creationTimestamp",
            "deletionTimestamp",
            "labels",
            "finalizers",
            "ownerReferences");

    private static final Pattern SERVER = Pattern.compile("(https?://)(?:[^/?#]*@)?([\\w.:\\[\\]-]+)(?=$|[/?#])");
    private static final Pattern SECRET_DIRECTIVE = Pattern.compile("(?i).*(pass|auth|secret|token).*");
    private static final Pattern PLAIN_WORD = Pattern.compile(
            "(?i)|-?\\d{1,12}([kmg]b?|%)?|yes|no|always|everysec|normal|replica|pubsub|debug|verbose|notice|warning");

    private final UnaryOperator<String> messages;
    private final Set<String> secrets = new HashSet<>();

    /** @param messages removes secrets from a message */
    private ResourceFilter(UnaryOperator<String> messages) {
        this.messages = messages;
    }

    /** Returns whether the object is of a kind that has classified fields. */
    static boolean appliesTo(JsonNode object) {
        return FieldClasses.ALL.isParent(object.path("kind").asText());
    }

    /** Returns a copy for a report. */
    static JsonNode filter(JsonNode resource, UnaryOperator<String> messages) {
        return new ResourceFilter(messages).resource(resource);
    }

    /** Returns the values of the secret fields, which messages and logs must not quote either. */
    static Set<String> secrets(Collection<JsonNode> resources) {
        ResourceFilter filter = new ResourceFilter(UnaryOperator.identity());
        resources.forEach(filter::resource);
        return filter.secrets;
    }

    private JsonNode resource(JsonNode resource) {
        ObjectNode copy = JsonNodeFactory.instance.objectNode();
        copy.set("apiVersion", resource.get("apiVersion"));
        copy.set("kind", resource.get("kind"));
        if (resource.get("metadata") instanceof ObjectNode metadata) {
            copy.set("metadata", metadata.deepCopy().retain(METADATA));
        }
        for (String part : List.of("spec", "status")) {
            if (resource.has(part)) {
                copy.set(part, value(resource.path("kind").asText() + "." + part, part, resource.get(part), resource));
            }
        }
        return copy;
    }

    private JsonNode value(String path, String name, JsonNode value, JsonNode parent) {
        if (value.isArray()) {
            ArrayNode copy = JsonNodeFactory.instance.arrayNode();
            value.forEach(item -> copy.add(value(path, name, item, parent)));
            return copy;
        }
        if (value.isObject() && FieldClasses.ALL.isParent(path)) {
            boolean isMap = FieldClasses.ALL.isParent(path + ".*")
                    || FieldClasses.ALL.of(path + ".*").isPresent();
            ObjectNode copy = JsonNodeFactory.instance.objectNode();
            value.properties()
                    .forEach(field -> copy.set(
                            field.getKey(),
                            value(
                                    path + "." + (isMap ? "*" : field.getKey()),
                                    field.getKey(),
                                    field.getValue(),
                                    value)));
            return copy;
        }
        Optional<Treatment> treatment = FieldClasses.ALL.of(path);
        if (treatment.isEmpty()) {
            return value.isNumber() || value.isBoolean() || (value.isObject() && value.isEmpty()) ? value : REMOVED;
        }
        String text = value.asText();
        return switch (treatment.get()) {
            case KEEP -> value.isValueNode() ? value : REMOVED;
            case DROP -> REMOVED;
            case SECRET -> secret(value);
            case URL -> url(text);
            case DIRECTIVE -> isPlain(name, text) ? value : secret(value);
            case MESSAGE -> TextNode.valueOf(messages.apply(text));
            case POLICY_MESSAGE ->
                TextNode.valueOf(messages.apply(
                        PolicyMessages.safePart(parent.path("reason").asText(), text)));
        };
    }

    /** Of a pod template, only the values of variables and headers count: messages need the names and the images. */
    private JsonNode secret(JsonNode value) {
        secrets.addAll(value.isObject() ? value.findValuesAsText("value") : List.of(value.asText()));
        return REMOVED;
    }

    private JsonNode url(String text) {
        Matcher server = SERVER.matcher(text);
        if (!server.lookingAt()) {
            return secret(TextNode.valueOf(text));
        }
        String rest = text.substring(server.end());
        if (rest.length() <= 1) {
            return TextNode.valueOf(server.group(1) + server.group(2) + rest);
        }
        secrets.add(text);
        return TextNode.valueOf(server.group(1) + server.group(2) + "/" + Redaction.REMOVED);
    }

    private static boolean isPlain(String directive, String value) {
        return !SECRET_DIRECTIVE.matcher(directive).matches()
                && Stream.of(value.split(" ")).allMatch(PLAIN_WORD.asMatchPredicate());
    }
}
