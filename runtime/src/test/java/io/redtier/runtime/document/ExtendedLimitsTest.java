package io.redtier.runtime.document;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.limit.LimitPreview;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Limits with features that older readers do not know. */
class ExtendedLimitsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final PolicyDocument DOCUMENT = PolicyDocuments.read("""
            {"schemaVersion": 1, "generation": 1,
             "workload": {"namespace": "shop", "kind": "Deployment", "name": "api"},
             "clusters": {"shop/shop": {"mode": "Standalone", "endpoints": ["shop:6379"]}},
             "limits": {
               "plain": {"cluster": "shop/shop", "keyPrefix": "rl:plain:", "algorithm": "FixedWindow",
                         "rate": {"limit": 5, "window": "1m"}, "key": [{"from": "ClientIp"}]},
               "per-key": {"cluster": "shop/shop", "keyPrefix": "rl:per-key:", "algorithm": "FixedWindow",
                           "rate": {"limit": 5, "window": "1m"}, "onRedisFailure": "Deny",
                           "key": [{"from": "Header", "name": "X-API-Key", "secret": true}]}}}
            """.getBytes(StandardCharsets.UTF_8));

    @Test
    void readsWhatItWrote() {
        assertThat(PolicyDocuments.read(PolicyDocuments.write(DOCUMENT))).isEqualTo(DOCUMENT);
    }

    @Test
    void keepsNewFieldsOutOfTheSectionThatOlderVersionsRead() throws IOException {
        ObjectNode tree = written();

        assertThat(tree.get("limits").toString())
                .doesNotContain("secret", "jwt", "claims", "authenticated", "X-API-Key");
        assertThat(tree.get("extendedLimits").fieldNames()).toIterable().containsExactly("per-key");
        assertThat(tree.at("/extendedLimits/per-key/requires").toString()).isEqualTo("[\"secretKeys\"]");
    }

    @Test
    void aReaderThatIgnoresTheSectionAppliesOnlyThePlainLimit() throws IOException {
        assertAppliesOnlyThePlainLimit(written().without("extendedLimits"));
    }

    @Test
    void skipsALimitThatRequiresAFeatureOfALaterVersion() throws IOException {
        ObjectNode tree = written();
        ObjectNode limit = tree.withObject("/extendedLimits/per-key").put("algorithm", "NotInventedYet");
        limit.withArray("requires").add("notInventedYet");

        assertAppliesOnlyThePlainLimit(tree);
    }

    private static ObjectNode written() throws IOException {
        return (ObjectNode) JSON.readTree(PolicyDocuments.write(DOCUMENT));
    }

    private static void assertAppliesOnlyThePlainLimit(ObjectNode tree) throws IOException {
        PolicyDocument read = PolicyDocuments.read(JSON.writeValueAsBytes(tree));
        RequestAttributes request = RequestAttributes.builder()
                .method("GET")
                .path("/")
                .header("X-API-Key", "k")
                .build();

        assertThat(LimitPreview.of(read, request))
                .extracting(LimitPreview::limit)
                .containsExactly("plain");
        assertThat(read.limits().get("plain")).isEqualTo(DOCUMENT.limits().get("plain"));
        assertThat(read.limits().get("per-key").mode()).isEqualTo(LimitEntry.Mode.Shadow);
    }
}
