package io.redtier.kubectl.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.redtier.kubectl.kube.Kind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Fills every text field of every CRD with its own marker, and looks for the markers in a report. */
class ReportFieldsTest {

    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
    private static final Set<String> NOT_TEXT = Set.of("integer", "number", "boolean");

    /** Written independently of the classification, so that a field cannot be declared safe by mistake. */
    private static final Pattern PRIVATE =
            Pattern.compile(".*\\.(podTemplate|annotations|config|subjects|jwksUrl|audiences"
                    + "|when\\.\\w+\\.value|\\w+Keys\\.key|request|subjectUsage\\.error|s3\\.endpoint)(\\..*)?");

    private static final List<JsonNode> RESOURCES = new ArrayList<>();
    private static final Map<String, String> MARKERS = new TreeMap<>();
    private static final Set<String> PATHS = new TreeSet<>();

    @BeforeAll
    static void fillAllFields() throws IOException {
        for (Kind kind : Kind.values()) {
            JsonNode crd = YAML.readTree(
                    Path.of("../crds", kind.resource() + "-v1.yml").toFile());
            ObjectNode resource = (ObjectNode) filled(kind.name(), crd.at("/spec/versions/0/schema/openAPIV3Schema"));
            RESOURCES.add(resource.put("kind", kind.name()));
        }
    }

    private static JsonNode filled(String path, JsonNode schema) {
        PATHS.add(path);
        ObjectNode object = YAML.createObjectNode();
        if (schema.has("properties")) {
            schema.get("properties")
                    .properties()
                    .forEach(
                            field -> object.set(field.getKey(), filled(path + "." + field.getKey(), field.getValue())));
            return object;
        }
        if (schema.path("additionalProperties").isObject()) {
            return object.set("entry", filled(path + ".*", schema.get("additionalProperties")));
        }
        if (schema.has("items")) {
            return YAML.createArrayNode().add(filled(path, schema.get("items")));
        }
        if (NOT_TEXT.contains(schema.path("type").asText())) {
            return object.numberNode(1);
        }
        MARKERS.put(path, "marker" + MARKERS.size() + "x");
        return TextNode.valueOf(MARKERS.get(path));
    }

    @Test
    void everyTextFieldIsClassified() {
        Set<String> classified = FieldClasses.ALL.paths();

        assertThat(MARKERS.keySet().stream()
                        .filter(path -> !classified.contains(path))
                        .filter(path -> classified.stream().noneMatch(parent -> path.startsWith(parent + "."))))
                .as("fields to add to plugin/src/main/resources/io/redtier/kubectl/report/fields.txt")
                .isEmpty();
        assertThat(classified.stream().filter(path -> !PATHS.contains(path)))
                .as("fields that no CRD has")
                .isEmpty();
    }

    @Test
    void noMarkerOfAPrivateFieldIsInAReport() throws IOException {
        List<String> secrets = MARKERS.entrySet().stream()
                .filter(field -> PRIVATE.matcher(field.getKey()).matches())
                .map(Map.Entry::getValue)
                .toList();
        String subject = MARKERS.get("RateLimitPolicy.spec.limits.*.overrides.subjects");

        assertThat(report(RESOURCES, "rejected " + subject))
                .doesNotContain(secrets)
                .contains("rejected (removed)", MARKERS.get("RedisCluster.spec.version"));
    }

    @Test
    void dropsFieldsOfALaterVersion() throws IOException {
        String policy = """
                kind: CachePolicy
                metadata: {name: web, annotations: {note: x1}}
                spec: {keyPrefix: "web:", later: x2, more: {x3: 1}, caches: {pages: {ttl: 1h, list: [x4], size: 77}}}
                extra: x5
                """;

        assertThat(report(List.of(YAML.readTree(policy)), ""))
                .doesNotContain("x1", "x2", "x3", "x4", "x5")
                .contains("web:", "pages", "1h", "77");
    }

    @Test
    void keepsTheServersOfUrlsAndPlainDirectives() throws IOException {
        JsonNode resources = YAML.readTree("""
                - kind: RateLimitPolicy
                  spec: {jwt: {issuers: [{issuer: "https://login.example", jwksUrl: "https://a:x1@keys.example:8443/x2?k=x3"}]}}
                - kind: RedisCluster
                  spec: {config: {maxclients: "100", appendfsync: always, tls-key-file-pass: "4711", other: x4}}
                """);

        assertThat(report(resources.valueStream().toList(), "GET https://old.example/jwks?k=x5 failed"))
                .doesNotContain("x1", "x2", "x3", "x4", "x5", "4711")
                .contains("https://login.example", "https://keys.example:8443/(removed)", "\"100\"", "always");
    }

    @Test
    void dropsMessagesOfPoliciesThatCanQuoteUserData() throws IOException {
        JsonNode objects = YAML.readTree("""
                - kind: RateLimitPolicy
                  status:
                    conditions:
                    - {reason: Invalid, message: 'spec.limits.api.overrides[0]: "x1" is listed twice'}
                    - {reason: KeysNotLoaded, message: x2}
                    - {reason: NotReported, message: no instance is reporting}
                - {kind: Event, involvedObject: {kind: RateLimitPolicy}, reason: QuotaReset, message: reset the usage of x3}
                - {kind: Event, involvedObject: {kind: CachePolicy}, reason: OfALaterVersion, message: x4}
                - {kind: Event, involvedObject: {kind: RedisCluster}, reason: PrimaryChanged, message: shop-1 is the primary}
                """);

        assertThat(report(objects.valueStream().toList(), "INFO CachesEmptied: purged tags/x5\nINFO next line"))
                .doesNotContain("x1", "x2", "x3", "x4", "x5")
                .contains("overrides[0]: (removed)", "no instance is reporting", "shop-1 is the primary", "next line");
    }

    private static String report(List<JsonNode> objects, String log) throws IOException {
        Report report = new Report(new Redaction(Set.of(), objects));
        report.addYaml("objects.yaml", objects);
        report.addText("operator.log", log);
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        report.write("report", archive);
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(archive.toByteArray()))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
