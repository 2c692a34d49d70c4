package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Checks messages against docs/openapi.yaml. A member that the file does not describe is an error. Thread-safe. */
final class ApiContract {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final JsonNode FILE = load();
    private static final Map<String, Schema> SCHEMAS = new ConcurrentHashMap<>();

    private ApiContract() {}

    private static JsonNode load() {
        try {
            String text = Files.readString(Path.of("../docs/openapi.yaml"));
            JsonNode file = new YAMLMapper().readTree(text.replace("#/components/schemas/", "#/definitions/"));
            for (JsonNode schema : file.at("/components/schemas")) {
                if (schema.has("properties")) {
                    ((ObjectNode) schema).put("additionalProperties", false);
                }
            }
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns each operation, such as {@code GET /v1/queues/{queue}}, with its query parameters. */
    static Map<String, Set<String>> operations() {
        Map<String, Set<String>> operations = new HashMap<>();
        FILE.get("paths").properties().forEach(path -> path.getValue().properties().stream()
                .filter(method -> !method.getKey().equals("parameters"))
                .forEach(method -> operations.put(
                        method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(),
                        Set.copyOf(method.getValue().path("parameters").findValuesAsText("name")))));
        return operations;
    }

    /** Checks the status, the headers and the body of a response; for a stream, one line of it. */
    static void check(HttpResponse<?> response, String body) {
        String what = response.request().method() + " " + response.uri().getRawPath() + " -> " + response.statusCode();
        JsonNode operation =
                operation(response.request().method(), response.uri().getRawPath());
        if (operation.isMissingNode()) {
            assertThat(response.statusCode()).as(what).isIn(404, 405);
            checkSchema("Problem", body);
            return;
        }
        JsonNode described = operation.get("responses").path(Integer.toString(response.statusCode()));
        assertThat(described.isMissingNode())
                .as("%s is not documented: %s", what, body)
                .isFalse();
        described =
                described.has("$ref") ? FILE.at(described.get("$ref").asText().substring(1)) : described;
        described.path("headers").properties().stream()
                .filter(header -> header.getValue().path("required").asBoolean())
                .forEach(header -> assertThat(response.headers().firstValue(header.getKey()))
                        .as(what)
                        .isPresent());
        if (!described.has("content")) {
            assertThat(body).as(what).isEmpty();
            return;
        }
        String type = response.headers().firstValue("Content-Type").orElse("");
        assertThat(described.get("content").has(type))
                .as("%s has the type %s", what, type)
                .isTrue();
        String reference = described.get("content").get(type).at("/schema/$ref").asText();
        checkSchema(reference.substring(reference.lastIndexOf('/') + 1), body);
    }

    private static JsonNode operation(String method, String rawPath) {
        return FILE.get("paths").properties().stream()
                .filter(path -> rawPath.matches(path.getKey().replaceAll("\\{\\w+}", "[^/]+")))
                .map(path -> path.getValue().path(method.toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElse(JSON.missingNode());
    }

    static void checkSchema(String name, String json) {
        Schema schema =
                SCHEMAS.computeIfAbsent(name, key -> SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                        .getSchema(JSON.createObjectNode()
                                .put("$ref", "#/definitions/" + key)
                                .<ObjectNode>set("definitions", FILE.at("/components/schemas"))));
        try {
            assertThat(schema.validate(JSON.readTree(json)))
                    .as("%s: %s", name, json)
                    .isEmpty();
        } catch (IOException e) {
            throw new AssertionError("not JSON: " + json, e);
        }
    }
}
