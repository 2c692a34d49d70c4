package io.redtier.crds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.crdschema.InvalidObjectException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which edits of {@code spec.persistence} the API server accepts for a RedisCluster with data. */
class PersistenceEditTest {

    private static final String SPEC = """
        apiVersion: redtier.io/v1alpha1
        kind: RedisCluster
        metadata: {name: shop, namespace: shop}
        spec: {mode: Standalone, version: "7.2", memory: {maxMemory: 256Mi}, persistence: {%s}%s}
        """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        mode: None                                       | None | mode: AppendOnly, size: 1Gi                      | AppendOnly
        mode: None                                       |      | mode: Snapshot, size: 1Gi, storageClassName: ssd | Snapshot
        mode: AppendOnly, size: 1Gi, storageClassName: a | None | mode: None                                       | None
        mode: AppendOnly, size: 1Gi                      | None | mode: None, size: 1Gi                            | None
        mode: Snapshot, size: 1Gi, storageClassName: a   | None | mode: Snapshot, size: 1Gi, storageClassName: b   | Snapshot
        """)
    void persistenceCanBeAddedAndCorrectedUntilItIsInEffect(String before, String inEffect, String after, String mode)
            throws Exception {
        assertThat(edit(before, inEffect, after, "")
                        .at("/spec/persistence/mode")
                        .asText())
                .isEqualTo(mode);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        mode: AppendOnly, size: 1Gi | AppendOnly | mode: None                                     | persistence can be added, but
        mode: AppendOnly, size: 1Gi |            | mode: None                                     | persistence can be added, but
        mode: Snapshot, size: 1Gi   | None       | mode: AppendOnly, size: 1Gi                    | persistence can be added, but
        mode: Snapshot, size: 1Gi   | Snapshot   | mode: Snapshot, size: 1Gi, storageClassName: b | storageClassName cannot be changed
        """)
    void otherEditsAreRejected(String before, String inEffect, String after, String message) {
        assertThatThrownBy(() -> edit(before, inEffect, after, ""))
                .isInstanceOf(InvalidObjectException.class)
                .hasMessageContaining(message);
    }

    @Test
    void theCopyOfASourceGetsNoPersistence() {
        assertThatThrownBy(() ->
                        edit("mode: None", "None", "mode: AppendOnly, size: 1Gi", ", source: {externalRedis: old}"))
                .hasMessageContaining("add it after the promotion");
    }

    private static ObjectNode edit(String before, String inEffect, String after, String more) throws Exception {
        ObjectNode edited = (ObjectNode) Resources.YAML.readTree(SPEC.formatted(after, more));
        ObjectNode stored = Resources.schema(edited)
                .admit((ObjectNode) Resources.YAML.readTree(SPEC.formatted(before, more)), null);
        ObjectNode status = stored.putObject("status").put("lastPrimary", "shop-0");
        if (inEffect != null) {
            status.put("persistence", inEffect);
        }
        return Resources.schema(edited).admit(edited, stored);
    }
}
