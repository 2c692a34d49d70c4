package io.redtier.testkit.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.document.PolicyDocument;
import io.redtier.testkit.InMemoryRedtier;
import io.redtier.testkit.PolicyManifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Runs after packaging, because the compiler's jars exist only then. */
class PolicyManifestsIT {
    private static final Path SHOP = Path.of("../crds/examples/shop.yaml");
    private static final Path DEMO = Path.of("../dev/demo/manifests");

    @Test
    void theKitEnforcesTheLimitOfAManifest() throws IOException {
        try (InMemoryRedtier kit = InMemoryRedtier.start(Files.readString(SHOP))) {
            assertThat(kit.redtier().limiter().check("per-user", "ann", 20).allowed())
                    .isTrue();
            assertThat(kit.redtier().limiter().check("per-user", "ann", 1).allowed())
                    .isFalse();

            kit.apply(PolicyManifests.parse(Files.readString(SHOP).replace("limit: 20", "limit: 30"))
                    .document());
            assertThat(kit.redtier().limiter().check("per-user", "bob", 30).allowed())
                    .isTrue();
        }
    }

    @Test
    void aDirectoryGivesTheDocumentOfTheChosenWorkloadWithTheDefaultsOfTheCrds() {
        PolicyManifests demo = PolicyManifests.read(DEMO);
        assertThatThrownBy(demo::document).hasMessageContainingAll("several workloads", "catalog", "mailer");

        PolicyDocument catalog = demo.workload("catalog").document();
        assertThat(catalog.caches().get("products").ttlJitterPercent()).isEqualTo(10);
        assertThat(demo.workload("mailer").document().caches()).doesNotContainKey("products");
    }

    @Test
    void anErrorHasItsLine() throws IOException {
        String wrong = Files.readString(SHOP).replace("negativeTtl", "negativeTTL");

        assertThatThrownBy(() -> InMemoryRedtier.start(wrong))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("<text>:27: error", "did you mean negativeTtl?");
    }
}
