package io.redtier.crds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.crds.values.ValueWarnings;
import io.redtier.crdschema.Cause;
import io.redtier.crdschema.InvalidObjectException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The table of {@code wrong-values.md}: what people type, and what they read. */
class WrongValuesTest {

    private static final Pattern ROW = Pattern.compile("\\| `(.+)` \\| (.+) \\|");
    private static final int LONGEST = 200;

    private static final Map<String, String> RIGHT = Map.of(
            "RedisCluster",
            "{mode: Sentinel, version: '7.2', replicas: 2, memory: {maxMemory: 256Mi}}",
            "CachePolicy",
            "{clusterRef: {name: shop}, targetRefs: [{kind: Deployment, name: catalog}], keyPrefix: 'catalog:',"
                    + " caches: {products: {ttl: 1h}}}",
            "RateLimitPolicy",
            "{clusterRef: {name: shop}, targetRefs: [{kind: Deployment, name: catalog}],"
                    + " limits: {per-user: {algorithm: FixedWindow, rate: {limit: 100, window: 1m}, key: [{from: ClientIp}]}}}");

    record Row(String kind, String typed, String answer) {}

    static List<Row> rows() throws IOException {
        List<Row> rows = new ArrayList<>();
        String kind = "";
        for (String line : Files.readAllLines(Path.of("src/test/resources/wrong-values.md"))) {
            Matcher row = ROW.matcher(line);
            if (line.startsWith("## ")) {
                kind = line.substring(3);
            } else if (row.matches()) {
                rows.add(new Row(kind, row.group(1), row.group(2)));
            }
        }
        return rows;
    }

    @ParameterizedTest
    @MethodSource("rows")
    void isRefusedWithWhatToWrite(Row row) throws IOException {
        List<Cause> causes = refusal(wrong(row), null).causes();

        assertThat(causes.stream().map(Cause::toString)).contains(row.answer());
        assertThat(row.answer()).hasSizeLessThanOrEqualTo(LONGEST);
    }

    /** As an object that was stored under an earlier definition: it can be changed elsewhere, and its status says the same. */
    @ParameterizedTest
    @MethodSource("rows")
    void goesOnWithAWarningWhereItWasTakenEarlier(Row row) throws Exception {
        ObjectNode stored = wrong(row);
        // No version has stored a duration with such a long number.
        boolean malformed = row.answer().matches(".*: (use at most 3999d|a number has at most five digits; .*)");
        List<String> warnings = malformed ? List.of() : warnings(stored);
        List<String> expected = refusal(stored, null).causes().stream()
                .map(WrongValuesTest::withoutValue)
                .filter(cause -> ValueWarnings.messages().stream().anyMatch(cause::endsWith))
                .toList();

        assertThat(warnings).containsExactlyInAnyOrderElementsOf(expected);
        if (!warnings.isEmpty()) {
            ObjectNode changed = stored.deepCopy();
            changed.withObject("/metadata").putObject("labels").put("team", "shop");
            changed.withObject("/spec").put(row.kind().equals("RedisCluster") ? "paused" : "reportTopKeys", true);
            Resources.schema(changed).admit(changed, stored);
        }
    }

    @Test
    void everyWarningStandsInTheTable() throws IOException {
        String table = Files.readString(Path.of("src/test/resources/wrong-values.md"));

        assertThat(rows()).hasSizeGreaterThan(30);
        assertThat(ValueWarnings.messages())
                .allSatisfy(message -> assertThat(table).contains(message));
    }

    private static List<String> warnings(ObjectNode resource) {
        ObjectNode spec = (ObjectNode) resource.get("spec");
        if (spec.has("persistence") && !spec.get("persistence").has("mode")) {
            spec.withObject("/persistence").put("mode", "None"); // as stored, with the defaults
        }
        Map<String, Object> fields = Resources.YAML.convertValue(spec, new TypeReference<>() {});
        return resource.path("kind").asText().equals("RedisCluster")
                ? ValueWarnings.ofCluster(fields)
                : ValueWarnings.ofPolicy(fields);
    }

    /** {@code spec.caches[products].ttl: Invalid value: "5ms": write ...} without the value and as a status names fields. */
    private static String withoutValue(Cause cause) {
        return cause.toString()
                .replaceFirst("\\[([a-z][a-z0-9-]*)]", ".$1")
                .replaceFirst(": Invalid value: (\"[^\"]*\": |-?[0-9]+: )?", ": ");
    }

    private static InvalidObjectException refusal(ObjectNode sent, ObjectNode stored) {
        return catchThrowableOfType(
                InvalidObjectException.class, () -> Resources.schema(sent).admit(sent, stored));
    }

    private static ObjectNode wrong(Row row) throws IOException {
        ObjectNode spec = (ObjectNode) Resources.YAML.readTree(RIGHT.get(row.kind()));
        JsonNode typed = Resources.YAML.readTree("{" + row.typed() + "}");
        if (typed.has("image")) {
            spec.remove("version");
        }
        merge(spec, typed);
        ObjectNode resource = Resources.YAML.createObjectNode();
        resource.put("apiVersion", "redtier.io/v1alpha1").put("kind", row.kind());
        resource.putObject("metadata").put("name", "shop").put("namespace", "shop");
        resource.set("spec", spec);
        return resource;
    }

    private static void merge(ObjectNode into, JsonNode typed) {
        typed.properties().forEach(field -> {
            if (field.getValue().isObject() && into.path(field.getKey()).isObject()) {
                merge((ObjectNode) into.get(field.getKey()), field.getValue());
            } else {
                into.set(field.getKey(), field.getValue());
            }
        });
    }
}
