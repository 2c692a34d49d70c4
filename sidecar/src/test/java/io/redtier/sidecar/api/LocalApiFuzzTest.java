package io.redtier.sidecar.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.redtier.runtime.NewJob;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.document.values.Durations;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The first line of the input is a request target, and the rest is a body. Only the documented exceptions occur, and:
 *
 * <ul>
 *   <li>{@link Target} agrees with the JDK's URL decoder, followed by strict UTF-8 decoding.
 *   <li>A body becomes a {@link RawJson} with the same bytes if it is UTF-8 text that Jackson reads as one tree.
 *   <li>{@link BulkJobs} returns the jobs of that tree, and rejects the body only if the tree has an invalid job.
 *   <li>{@link BulkBodies} does the same for the keys and the values of a cache.
 * </ul>
 */
class LocalApiFuzzTest {
    private static final Pattern INVALID_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();
    private static final JsonMapper UNIQUE =
            JSON.rebuild().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

    @FuzzTest
    void calls(byte[] input) {
        String[] parts = new String(input, ISO_8859_1).split("\n", 2);
        checkTarget(parts[0].startsWith("/") ? parts[0] : "/" + parts[0]);
        if (parts.length == 2) {
            byte[] body = parts[1].getBytes(ISO_8859_1);
            checkRawJson(body);
            checkJobs(body);
            checkKeys(body);
            checkValues(body);
        }
    }

    private static void checkTarget(String text) {
        Target target;
        try {
            target = Target.parse(text);
        } catch (ApiException e) {
            target = null;
        }
        assertThat(target).isEqualTo(referenceTarget(text));
    }

    private static Target referenceTarget(String text) {
        if (INVALID_ESCAPE.matcher(text).find()) {
            return null;
        }
        String[] parts = text.substring(1).split("\\?", 2);
        List<String> segments = new ArrayList<>();
        Map<String, List<String>> query = new HashMap<>();
        try {
            for (String segment : parts[0].split("/", -1)) {
                segments.add(decode(segment.replace("+", "%2B")));
            }
            for (String pair : (parts.length == 1 ? "" : parts[1]).split("&", -1)) {
                int equals = pair.contains("=") ? pair.indexOf('=') : pair.length();
                if (!pair.isEmpty()) {
                    query.computeIfAbsent(decode(pair.substring(0, equals)), name -> new ArrayList<>())
                            .add(decode(pair.substring(Math.min(equals + 1, pair.length()))));
                }
            }
        } catch (CharacterCodingException e) {
            return null;
        }
        return new Target(segments, query);
    }

    private static String decode(String text) throws CharacterCodingException {
        return utf8(URLDecoder.decode(text, ISO_8859_1).getBytes(ISO_8859_1));
    }

    private static String utf8(byte[] bytes) throws CharacterCodingException {
        return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    }

    /** Returns null unless the bytes are one JSON value in UTF-8. */
    private static JsonNode tree(JsonMapper mapper, byte[] json) {
        try {
            JsonNode tree = mapper.readTree(utf8(json));
            return tree.isMissingNode() ? null : tree;
        } catch (IOException e) {
            return null;
        }
    }

    private static void checkRawJson(byte[] body) {
        JsonNode tree = tree(JSON, body);
        RawJson raw;
        try {
            raw = RequestBodies.parseJson(body);
        } catch (ApiException e) {
            assertThat(tree).isNull();
            return;
        }
        assertThat(tree != null).as("the body is JSON in UTF-8").isTrue();
        assertThat(raw == null ? "null" : raw.toString()).isEqualTo(new String(body, UTF_8).trim());
    }

    private static void checkKeys(byte[] body) {
        List<String> keys;
        try {
            keys = BulkBodies.keys(body);
        } catch (ApiException e) {
            assertThat(referenceKeys(tree(UNIQUE, body))).isNull();
            return;
        }
        assertThat(keys).isEqualTo(referenceKeys(tree(JSON, body)));
    }

    /** Returns null if the tree is invalid. */
    private static List<String> referenceKeys(JsonNode tree) {
        if (tree == null || tree.size() != 1 || !tree.path("keys").isArray()) {
            return null;
        }
        List<String> keys =
                tree.get("keys").valueStream().map(JsonNode::textValue).toList();
        return areValid(keys) ? keys.stream().distinct().toList() : null;
    }

    private static boolean areValid(List<String> keys) {
        return keys.size() <= 10_000
                && keys.stream()
                        .allMatch(key -> key != null
                                && !key.isEmpty()
                                && key.length() <= 1024
                                && UTF_8.newEncoder().canEncode(key));
    }

    private static void checkValues(byte[] body) {
        Map<String, RawJson> values;
        try {
            values = BulkBodies.values(body);
        } catch (ApiException e) {
            assertThat(hasValidValues(tree(UNIQUE, body))).isFalse();
            return;
        }
        JsonNode tree = tree(JSON, body);
        assertThat(hasValidValues(tree)).isTrue();
        assertThat(values).hasSize(tree.get("values").size());
        values.forEach((key, value) -> assertThat(tree.get("values").get(key))
                .isEqualTo(tree(JSON, String.valueOf(value).getBytes(UTF_8))));
    }

    private static boolean hasValidValues(JsonNode tree) {
        return tree != null
                && tree.size() == 1
                && tree.path("values").isObject()
                && areValid(tree.get("values")
                        .propertyStream()
                        .map(Map.Entry::getKey)
                        .toList());
    }

    private static void checkJobs(byte[] body) {
        List<NewJob<RawJson>> jobs;
        try {
            jobs = BulkJobs.parse(body);
        } catch (ApiException e) {
            // A tree hides an invalid member if the member is repeated.
            assertThat(hasValidJobs(tree(UNIQUE, body))).isFalse();
            return;
        }
        JsonNode tree = tree(JSON, body);
        assertThat(hasValidJobs(tree)).isTrue();
        assertThat(jobs).hasSize(tree.get("jobs").size());
        for (int i = 0; i < jobs.size(); i++) {
            NewJob<RawJson> job = jobs.get(i);
            assertThat(new NewJob<>(job.id(), tree(JSON, job.payload().toBytes()), job.delay()))
                    .isEqualTo(referenceJob(tree.get("jobs").get(i), job.id()));
        }
    }

    private static boolean hasValidJobs(JsonNode tree) {
        return tree != null
                && tree.size() == 1
                && tree.path("jobs").isArray()
                && tree.get("jobs").size() <= 1000
                && tree.get("jobs").valueStream().allMatch(job -> referenceJob(job, "random") != null);
    }

    /** Returns null if the job is invalid. */
    private static NewJob<JsonNode> referenceJob(JsonNode job, String defaultId) {
        String id = job.hasNonNull("id") ? job.get("id").textValue() : defaultId;
        String delay = job.hasNonNull("delay") ? job.get("delay").textValue() : "";
        if (id == null
                || delay == null
                || !UTF_8.newEncoder().canEncode(id)
                || !job.hasNonNull("payload")
                || !job.propertyStream().map(Map.Entry::getKey).allMatch(Set.of("id", "delay", "payload")::contains)) {
            return null;
        }
        try {
            return new NewJob<>(
                    id, job.get("payload"), job.hasNonNull("delay") ? Durations.parseExtended(delay) : Duration.ZERO);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
