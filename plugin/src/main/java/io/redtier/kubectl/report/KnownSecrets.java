package io.redtier.kubectl.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/** What a report may not hold, by the Secrets themselves. Pure. */
final class KnownSecrets {

    /** Shorter ones are words and numbers, which would be missing everywhere. */
    private static final int SHORTEST = 6;

    /** Entries of binding Secrets that everybody may know, by what follows the last dot. */
    private static final Set<String> PUBLIC = Set.of(
            "type",
            "provider",
            "host",
            "port",
            "nodes",
            "mode",
            "tls",
            "username",
            "key-prefix",
            "primary-name",
            "sentinel-host",
            "sentinel-port",
            "sentinel-username",
            "crt");

    private static final String HELM = "helm.sh/release.v1";

    private KnownSecrets() {}

    /** Each value as it is, line by line, and as the API server has it. */
    static Set<String> of(Collection<JsonNode> secrets) {
        Set<String> all = new HashSet<>();
        for (JsonNode secret : secrets) {
            if (!HELM.equals(secret.path("type").asText())) {
                secret.path("data").properties().forEach(entry -> add(entry.getKey(), entry.getValue(), all));
            }
        }
        all.removeIf(value -> value.length() < SHORTEST);
        return all;
    }

    private static void add(String name, JsonNode value, Set<String> all) {
        if (!PUBLIC.contains(name.substring(name.lastIndexOf('.') + 1))) {
            String encoded = value.asText();
            all.add(encoded);
            new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8)
                    .lines()
                    .map(String::strip)
                    .forEach(all::add);
        }
    }
}
