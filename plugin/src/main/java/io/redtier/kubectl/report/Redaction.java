package io.redtier.kubectl.report;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes private data from a report: fields that are not known to be safe, known secrets, and text that looks like a
 * secret. Pure; thread-safe.
 */
public final class Redaction {

    static final String REMOVED = "(removed)";

    /** The fields of Kubernetes objects in which users write free text. Redtier's resources have {@link FieldClasses}. */
    private static final Set<String> PRIVATE_FIELDS = Set.of(
            "annotations",
            "managedFields",
            "env",
            "envFrom",
            "args",
            "command",
            "httpGet",
            "options",
            "volumeAttributes",
            "data",
            "stringData",
            "binaryData");

    private static final Pattern URL_QUERY = Pattern.compile("(https?://[^\\s?\"]*\\?)[^\\s\"]+");

    /** Shorter values are words and numbers, which would be missing everywhere. */
    private static final int SHORTEST_QUOTED = 6;

    private static final List<Pattern> SECRETS = List.of(
            Pattern.compile(
                    "-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*PRIVATE KEY-----|\\z)", Pattern.DOTALL),
            // In URIs.
            Pattern.compile("(?<=://)[^\\s/@]*(?=@)"),
            // Tokens in JSON (JWT).
            Pattern.compile("\\beyJ[\\w-]+\\.[\\w-]+\\.[\\w-]*"),
            Pattern.compile("(?i)(?<=\\b(?:bearer|basic) )[\\w+/=.~-]{8,}"),
            // Fields of JSON, YAML and logs.
            Pattern.compile("(?i)(?<=(?:password|passwd|secret|token|api[-_]?key)[\"']?[=:] ?[\"']?)[^\\s\"',;]{6,}"),
            // Directives and commands of Redis.
            Pattern.compile("(?i)(?<=\\b(?:requirepass|masterauth|auth) [\"']?)[^\\s\"']{6,}"));

    /** The longest first: one may be a part of another. */
    private final List<String> known;

    private final List<String> quoted;

    /**
     * @param known secrets, such as passwords
     * @param resources Redtier's resources, whose secret fields are also removed from messages
     */
    Redaction(Collection<String> known, Collection<JsonNode> resources) {
        this.quoted = ResourceFilter.secrets(resources).stream()
                .filter(value -> value.length() >= SHORTEST_QUOTED)
                .flatMap(value -> Stream.of(
                        value, new String(JsonStringEncoder.getInstance().quoteAsString(value))))
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
        this.known = known.stream()
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    /** Text of any kind. */
    String text(String text) {
        String clean = text;
        for (String secret : known) {
            clean = clean.replace(secret, REMOVED);
        }
        for (Pattern secret : SECRETS) {
            clean = secret.matcher(clean).replaceAll(REMOVED);
        }
        return clean;
    }

    /** Returns a message or a log, which can also quote the secret fields of resources. */
    String message(String text) {
        String clean = URL_QUERY.matcher(PolicyMessages.inLog(text)).replaceAll("$1" + REMOVED);
        for (String value : quoted) {
            clean = clean.replace(value, REMOVED);
        }
        return text(clean);
    }

    /** Returns an object for a report. The argument may be changed. */
    JsonNode object(JsonNode object) {
        if (ResourceFilter.appliesTo(object)) {
            return ResourceFilter.filter(object, this::message);
        }
        if (object instanceof ObjectNode event && event.has("involvedObject")) {
            String message = event.path("message").asText();
            boolean ofPolicy = event.at("/involvedObject/kind").asText().endsWith("Policy");
            event.put(
                    "message",
                    ofPolicy ? PolicyMessages.safePart(event.path("reason").asText(), message) : message);
        }
        removePrivateFields(object);
        return object;
    }

    private void removePrivateFields(JsonNode node) {
        if (node instanceof ObjectNode object) {
            PRIVATE_FIELDS.stream().filter(object::has).forEach(name -> object.put(name, REMOVED));
            if (object.path("message").isTextual()) {
                object.put("message", message(object.get("message").asText()));
            }
        }
        node.forEach(this::removePrivateFields);
    }
}
