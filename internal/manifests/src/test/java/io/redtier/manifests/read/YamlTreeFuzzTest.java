package io.redtier.manifests.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The reader throws nothing, and its findings name lines of the file. Each object has an equal round trip through
 * Jackson's JSON, and through flow YAML with tabs and unquoted strings.
 */
class YamlTreeFuzzTest {

    /** Strings that need no quotes, and that cannot be a Boolean, a number or null. */
    private static final Pattern PLAIN = Pattern.compile("[a-z][a-z0-9]*[:/.-][a-z0-9:/.-]*");

    private static final Pattern NOT_ASCII = Pattern.compile("[^ -~]");

    @FuzzTest
    void read(byte[] input) {
        ManifestReader.Result result = parse(input);

        assertThat(result.findings()).allMatch(finding -> finding.line() >= 1 && finding.line() <= input.length + 1);
        for (Manifest manifest : result.manifests()) {
            String json = manifest.json().toString();
            if (json.length() < 10_000 && UTF_8.newEncoder().canEncode(json) && hasShortKeys(manifest.json())) {
                assertReadAs(json, manifest.json());
                assertReadAs("!!map " + flow(manifest.json()), manifest.json());
            }
        }
    }

    private static ManifestReader.Result parse(byte[] content) {
        return ManifestReader.read(List.of(new SourceFile("f", content)), "default");
    }

    private static void assertReadAs(String text, JsonNode expected) {
        assertThat(parse(text.getBytes(UTF_8)).manifests())
                .as("objects of %s", text)
                .map(manifest -> (Object) manifest.json())
                .containsExactly(expected);
    }

    /** YAML limits a key to 1,024 characters, including its escapes. */
    private static boolean hasShortKeys(JsonNode json) {
        return json.propertyStream().allMatch(field -> field.getKey().length() < 100)
                && json.valueStream().allMatch(YamlTreeFuzzTest::hasShortKeys);
    }

    private static String flow(JsonNode json) {
        if (json.isObject()) {
            return json.propertyStream()
                    .map(field -> flow(TextNode.valueOf(field.getKey())) + ":\t" + flow(field.getValue()))
                    .collect(Collectors.joining(",\t", "{", "}"));
        }
        if (json.isArray()) {
            return json.valueStream().map(YamlTreeFuzzTest::flow).collect(Collectors.joining(",", "[", "]"));
        }
        return json.isTextual() && PLAIN.matcher(json.asText()).matches()
                ? json.asText()
                : NOT_ASCII
                        .matcher(json.toString())
                        .replaceAll(found -> String.format(
                                Locale.ROOT, "\\\\U%08x", found.group().codePointAt(0)));
    }
}
