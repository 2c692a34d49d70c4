package io.redtier.manifests.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redtier.crds.ApiVersions;
import io.redtier.crdschema.Descriptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The check reads each CRD as JSON, with one version and without descriptions, because parsing the YAML would take a quarter of
 * its time. {@code -Dcrds.update} writes these files.
 */
class SchemaFilesTest {

    @ParameterizedTest
    @EnumSource
    void theFileHasTheStoredVersionOfItsCrd(ResourceKind kind) throws IOException {
        Path yaml = Path.of("../../crds", HasMetadata.getFullResourceName(kind.type()) + "-v1.yml");
        ObjectNode crd = ResourceKind.JSON.unmarshal(Files.readString(yaml), ObjectNode.class);
        JsonNode stored = crd.at("/spec/versions")
                .valueStream()
                .filter(version -> version.path("name").asText().equals(ApiVersions.STORAGE))
                .findFirst()
                .orElseThrow();
        ObjectNode version = stored.<ObjectNode>deepCopy().retain("name", "subresources");
        version.putObject("schema")
                .set("openAPIV3Schema", Descriptions.removeFrom(stored.at("/schema/openAPIV3Schema")));
        crd.retain("apiVersion", "kind", "spec")
                .withObject("/spec")
                .putArray("versions")
                .add(version);
        Path file = Path.of("src/main/resources/io/redtier/manifests/check", kind + ".json");
        String expected = crd + "\n";
        if (System.getProperty("crds.update") != null) {
            Files.writeString(file, expected);
        }

        assertThat(Files.readString(file).equals(expected))
                .as("%s is up to date; otherwise run ./redtier crds", file)
                .isTrue();
    }
}
