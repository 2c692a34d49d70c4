package io.redtier.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** This module lacks the optional compiler. Its own tests cover the rest. */
class PolicyManifestsTest {
    @Test
    void aManifestNamesTheMissingDependency() {
        assertThatThrownBy(() -> InMemoryRedtier.start("apiVersion: redtier.io/v1\nkind: CachePolicy\n"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("io.redtier:redtier-testkit-yaml");
    }

    @Test
    void aMissingFileIsNamed() {
        assertThatThrownBy(() -> PolicyManifests.read(Path.of("k9s"))).hasMessageContaining("k9s does not exist");
    }
}
