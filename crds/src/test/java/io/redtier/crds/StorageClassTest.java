package io.redtier.crds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.crdschema.InvalidObjectException;
import org.junit.jupiter.api.Test;

/** A typing error in a StorageClass can be corrected, as long as there is no data that would have to move. */
class StorageClassTest {

    private static final String SPEC = """
        apiVersion: redtier.io/v1alpha1
        kind: RedisCluster
        metadata: {name: shop, namespace: shop}
        spec:
          mode: Standalone
          version: "7.2"
          memory: {maxMemory: 256Mi}
          persistence: {mode: AppendOnly, size: 1Gi, storageClassName: %s}
        """;

    @Test
    void canBeCorrectedUntilThereIsAPrimary() throws Exception {
        ObjectNode fast = read("fast");
        ObjectNode stored = Resources.schema(fast).admit(read("fsat"), null);
        stored.putObject("status").put("phase", "Pending");

        assertThat(Resources.schema(fast)
                        .admit(fast, stored)
                        .at("/spec/persistence/storageClassName")
                        .asText())
                .isEqualTo("fast");

        stored.putObject("status").put("lastPrimary", "shop-0");
        assertThatThrownBy(() -> Resources.schema(fast).admit(fast, stored))
                .isInstanceOf(InvalidObjectException.class)
                .hasMessageContaining("spec.persistence.storageClassName")
                .hasMessageContaining("storageClassName cannot be changed after data is stored");
    }

    private static ObjectNode read(String storageClass) throws Exception {
        return (ObjectNode) Resources.YAML.readTree(SPEC.formatted(storageClass));
    }
}
