package io.redtier.runtime.document;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.limit.LimitPreview;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Stored documents that have limits in {@code extendedLimits}, and placeholders for them in {@code limits}. */
class ExtendedLimitsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void aStoredDocumentAppliesItsLimitsAndNotTheirPlaceholders() throws IOException {
        PolicyDocument document = read(stored());

        assertThat(document.limits())
                .containsOnlyKeys("plain", "per-key", "monthly", "exports", "logins")
                .allSatisfy((name, limit) -> assertThat(limit.mode()).isEqualTo(LimitEntry.Mode.Enforce));
        assertThat(document.limits().get("per-key").key().get(0).secret()).isTrue();
        assertThat(applied(document)).contains("plain", "per-key", "logins");
        assertThat(PolicyDocuments.revisionOf(document))
                .as("the revision of the content that was written")
                .isEqualTo(document.revision());
    }

    @Test
    void writesEveryLimitToLimitsWithTheSameContent() throws IOException {
        PolicyDocument document = read(stored());

        byte[] written = PolicyDocuments.write(document);

        assertThat(written).asString(StandardCharsets.UTF_8).doesNotContain("extendedLimits", "Shadow");
        assertThat(PolicyDocuments.read(written)).isEqualTo(document);
    }

    @Test
    void skipsALimitThatRequiresAFeatureOfALaterVersion() throws IOException {
        ObjectNode tree = stored();
        ObjectNode limit = tree.withObject("/extendedLimits/per-key").put("algorithm", "NotInventedYet");
        limit.withArray("requires").add("notInventedYet");

        assertThat(applied(read(tree))).contains("plain", "logins").doesNotContain("per-key");
    }

    /** An operator of version 1.4.0 also compares these names with the reports. */
    @Test
    void supportsEveryFeatureOfTheStoredFormats() {
        String names = "byNameOnly calendar concurrency identityHeaders ignoreQueryParameters ignoreReloads jwt"
                + " loadLimit maxDeadLetters notPaths paused plans purgeOnOverflow queueRate recording responseCost"
                + " secretKeys staleIfError statuses tags";

        assertThat(Features.SUPPORTED).contains(names.split(" "));
    }

    private static ObjectNode stored() throws IOException {
        try (InputStream json = ExtendedLimitsTest.class.getResourceAsStream("written-by-1.4.0.json")) {
            return (ObjectNode) JSON.readTree(json);
        }
    }

    private static PolicyDocument read(ObjectNode tree) throws IOException {
        return PolicyDocuments.read(JSON.writeValueAsBytes(tree));
    }

    private static List<String> applied(PolicyDocument document) {
        RequestAttributes request = RequestAttributes.builder()
                .method("GET")
                .path("/")
                .header("X-API-Key", "k")
                .build();
        return LimitPreview.of(document, request).stream()
                .map(LimitPreview::limit)
                .toList();
    }
}
