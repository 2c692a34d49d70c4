package io.redtier.runtime.identity;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The payload of a token. Immutable. */
record Claims(JsonNode json) {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    /** OAuth 2.0 writes these claims as one string of space-separated values. */
    private static final Set<String> SPACE_SEPARATED = Set.of("scope", "scp");

    static Claims parse(byte[] payload) throws IOException {
        return new Claims(JSON.readTree(payload));
    }

    /** Returns whether the token has an expiry time, and all its times are numbers. */
    boolean hasValidTimes() {
        return json.path("exp").isNumber()
                && (!json.has("nbf") || json.get("nbf").isNumber());
    }

    /** Returns a time claim in seconds since 1970; 0 if it is absent. */
    long seconds(String name) {
        return (long) json.path(name).asDouble();
    }

    String issuer() {
        return json.path("iss").isTextual() ? json.get("iss").textValue() : "";
    }

    /** Returns whom the token is for. The access tokens of Amazon Cognito have {@code client_id} instead of {@code aud}. */
    List<String> audiences() {
        return values(json.has("aud") ? "aud" : "client_id");
    }

    /** Returns the values of those claims that the token has. */
    Map<String, List<String>> select(Set<String> names) {
        Map<String, List<String>> selected = new HashMap<>();
        for (String name : names) {
            List<String> values = values(name);
            if (!values.isEmpty()) {
                selected.put(name, values);
            }
        }
        return selected;
    }

    /** Returns the non-empty strings, numbers and booleans of a claim. */
    List<String> values(String name) {
        JsonNode claim = find(json, name);
        Iterable<JsonNode> elements = claim.isArray() ? claim : List.of(claim);
        List<String> values = new ArrayList<>();
        for (JsonNode element : elements) {
            if (element.isTextual() && SPACE_SEPARATED.contains(name)) {
                values.addAll(List.of(element.textValue().split(" ", -1)));
            } else if (element.isTextual() || element.isNumber() || element.isBoolean()) {
                values.add(element.asText());
            }
        }
        values.removeIf(String::isEmpty);
        return List.copyOf(values);
    }

    /** Dots separate nested claims, but may also be part of a name, such as a URL. The longest name wins. */
    private static JsonNode find(JsonNode object, String name) {
        if (!object.has(name)) {
            for (int dot = name.lastIndexOf('.'); dot > 0; dot = name.lastIndexOf('.', dot - 1)) {
                JsonNode nested = object.path(name.substring(0, dot));
                if (nested.isObject()) {
                    return find(nested, name.substring(dot + 1));
                }
            }
        }
        return object.path(name);
    }
}
