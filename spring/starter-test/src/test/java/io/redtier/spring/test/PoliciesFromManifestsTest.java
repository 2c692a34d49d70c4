package io.redtier.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@RedtierTest(policies = "file:../../dev/demo/manifests", workload = "catalog")
class PoliciesFromManifestsTest {

    @Autowired
    Redtier redtier;

    @Test
    void theLimitOfTheManifestApplies() {
        assertThat(redtier.limiter().check("per-user", "ann", 20).allowed()).isTrue();
        assertThat(redtier.limiter().check("per-user", "ann", 1).allowed()).isFalse();
    }

    @Test
    void theClassPathMayHaveManifestsOrADocument() throws IOException {
        assertThat(TestManifests.byDefault().orElseThrow().document().caches()).containsOnlyKeys("from-yaml");
        assertThat(TestManifests.at("redtier").orElseThrow().document().caches())
                .containsOnlyKeys("from-yaml");
        assertThat(TestManifests.at("redtier/policies.json")).isEmpty();
    }
}
