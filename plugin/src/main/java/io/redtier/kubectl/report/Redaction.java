package io.redtier.kubectl.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Takes out of a report what only its owner should know, three times over: whole fields, what looks like a secret, and the secrets
 * that are known. Pure; thread-safe.
 */
public final class Redaction {

    static final String REMOVED = "(removed)";

    /** Fields in which people write anything, and those that name users of an app. */
    private static final Set<String> PRIVATE_FIELDS = Set.of(
            "annotations",
            "managedFields",
            "podTemplate",
            "env",
            "envFrom",
            "args",
            "command",
            "topKeys",
            "hotKeys",
            "biggestKeys",
            "data",
            "stringData",
            "binaryData");

    /** Names of directives whose value is a secret. */
    private static final Pattern SECRET_DIRECTIVE = Pattern.compile("(?i).*(pass|auth|secret|token).*");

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

    /** @param known secrets, such as passwords */
    public Redaction(Collection<String> known) {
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

    /** An object of Kubernetes, which is changed. */
    JsonNode object(JsonNode node) {
        if (node instanceof ObjectNode object) {
            List<String> names = new ArrayList<>();
            object.fieldNames().forEachRemaining(names::add);
            for (String name : names) {
                JsonNode value = object.get(name);
                if (PRIVATE_FIELDS.contains(name)) {
                    object.put(name, REMOVED);
                } else if (name.equals("config") && value instanceof ObjectNode directives) {
                    directives(directives);
                } else if (name.equals("headers") && value instanceof ArrayNode headers) {
                    // What a limit compares may be known to its clients alone.
                    headers.forEach(header -> {
                        if (header instanceof ObjectNode match && match.has("value")) {
                            match.put("value", REMOVED);
                        }
                    });
                } else {
                    object.set(name, object(value));
                }
            }
            return object;
        }
        if (node instanceof ArrayNode array) {
            array.forEach(this::object);
            return array;
        }
        return node;
    }

    private static void directives(ObjectNode directives) {
        List<String> names = new ArrayList<>();
        directives.fieldNames().forEachRemaining(names::add);
        names.stream()
                .filter(name -> SECRET_DIRECTIVE.matcher(name).matches())
                .forEach(name -> directives.put(name, REMOVED));
    }
}
