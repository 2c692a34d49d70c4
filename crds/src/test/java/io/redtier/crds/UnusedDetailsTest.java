package io.redtier.crds;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The API server accepts a status from the operator of 1.4.0 only if the CRD declares all its fields. */
class UnusedDetailsTest {

    @ParameterizedTest
    @ValueSource(strings = {"redisclusters", "externalredis", "cachepolicies", "ratelimitpolicies"})
    void theCrdDeclaresTheDetailsOfAStatus(String plural) throws IOException {
        JsonNode crd =
                Resources.YAML.readTree(Path.of(plural + ".redtier.io-v1.yml").toFile());

        assertThat(crd.at("/spec/versions")).hasSize(2).allSatisfy(version -> assertThat(
                        version.at("/schema/openAPIV3Schema/properties/status/properties/details/items/properties")
                                .fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder("type", "message"));
    }
}
