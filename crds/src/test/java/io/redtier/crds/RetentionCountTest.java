package io.redtier.crds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.crdschema.InvalidObjectException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The values of {@code retention.count} that the API server stores. */
class RetentionCountTest {

    private static final String COUNT = "/spec/backup/retention/count";

    @ParameterizedTest
    @ValueSource(strings = {"", "retention: {}", "retention: {maxAge: 720h}"})
    void anUnsetCountStaysAbsent(String retention) throws Exception {
        JsonNode stored = admit(cluster(retention), null).at("/spec/backup/retention");

        assertThat(stored.isObject()).isTrue();
        assertThat(stored.has("count")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 1_000_005})
    void aStoredDefaultSurvivesARestoreAndAnUpdate(int count) throws Exception {
        ObjectNode restored = admit(cluster("retention: {maxAge: 720h, count: " + count + "}"), null);
        ObjectNode changed = restored.deepCopy();
        changed.withObject("/spec/backup/retention").put("maxAge", "2160h");

        assertThat(admit(changed, restored).at(COUNT).asInt()).isEqualTo(count);
    }

    @ParameterizedTest
    @ValueSource(ints = {1001, 1_000_004, Integer.MAX_VALUE})
    void rejectsOtherCountsAboveTheLimit(int count) {
        assertThatThrownBy(() -> admit(cluster("retention: {count: " + count + "}"), null))
                .isInstanceOf(InvalidObjectException.class)
                .hasMessageContaining("spec.backup.retention.count")
                .hasMessageContaining("1000");
    }

    private static ObjectNode admit(ObjectNode cluster, ObjectNode stored) throws InvalidObjectException {
        return Resources.schema(cluster).admit(cluster, stored);
    }

    private static ObjectNode cluster(String retention) throws Exception {
        return (ObjectNode) Resources.YAML.readTree("""
                apiVersion: redtier.io/v1alpha1
                kind: RedisCluster
                metadata: {name: shop, namespace: shop}
                spec:
                  mode: Standalone
                  version: "7.2"
                  memory: {maxMemory: 256Mi}
                  backup:
                    destination: {pvc: {claimName: backups}}
                    %s
                """.formatted(retention));
    }
}
