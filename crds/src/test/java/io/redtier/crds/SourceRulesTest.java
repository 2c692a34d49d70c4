package io.redtier.crds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The validation rules of {@code spec.source}. */
class SourceRulesTest {

    private static final String FOLLOWING = "source: {externalRedis: legacy}";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "paused: false | source: {externalRedis: legacy} | only a new RedisCluster can follow a source",
                FOLLOWING + " | source: {externalRedis: other} | the source is immutable",
                FOLLOWING + " | source: {externalRedis: legacy, dryRun: true} | dryRun can be enabled only on a new",
                FOLLOWING + " | paused: false | source can be removed only after the promotion",
                " | source: {externalRedis: legacy, dryRun: true, promote: Force} | a dry run copies nothing",
                " | source: {externalRedis: legacy}, restoreFrom: {backup: last} | remove either source or restoreFrom"
            })
    void rejects(String before, String after, String message) throws Exception {
        ObjectNode changed = read(after);
        ObjectNode stored = before == null ? null : Resources.schema(changed).admit(read(before), null);

        assertThatThrownBy(() -> Resources.schema(changed).admit(changed, stored))
                .hasMessageContaining(message);
    }

    @Test
    void theSourceCanBeRemovedAfterThePromotion() throws Exception {
        ObjectNode changed = read("paused: false");
        ObjectNode stored = Resources.schema(changed).admit(read(FOLLOWING), null);
        stored.putObject("status").putObject("source").put("promotedAt", "2026-12-26T10:00:00Z");

        assertThat(Resources.schema(changed)
                        .admit(changed, stored)
                        .at("/spec/source")
                        .isMissingNode())
                .isTrue();
    }

    private static ObjectNode read(String fields) throws Exception {
        return (ObjectNode) Resources.YAML.readTree("""
                apiVersion: redtier.io/v1alpha1
                kind: RedisCluster
                metadata: {name: shop, namespace: shop}
                spec: {mode: Standalone, version: "8.2", memory: {maxMemory: 256Mi}, %s}
                """.formatted(fields));
    }
}
