package io.redtier.operator.rediscluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionCatalogueTest {

    private static final VersionCatalogue CATALOGUE =
            new VersionCatalogue(Map.of("7", "7.4.2", "7.2", "7.2.11", "8.0", "8.0.6\n", "8.0.5", "8.2.1"));

    @ParameterizedTest
    @CsvSource({
        "7.2, 7.2.11",
        "7.2.7, 7.2.11",
        "7.2.11, ",
        "7.2.12, ",
        "7.0, 7.4.2",
        "8.0.5, 8.2.1",
        "8.0.50, ",
        "8.0.1, 8.0.6",
        "9.0, "
    })
    void theEntryThatSaysMostCountsAndNobodyGoesBack(String version, String successor) {
        assertThat(CATALOGUE.successor(version, version).orElse(null)).isEqualTo(successor);
    }

    @Test
    void theVersionOfTheSpecSaysWhichEntryCountsAlsoLater() {
        VersionCatalogue later = new VersionCatalogue(Map.of("8.0", "8.2.2"));

        assertThat(later.successor("8.0", "8.2.1")).contains("8.2.2");
        assertThat(later.successor("8.0", "8.2.2")).isEmpty();
    }

    @Test
    void anotherMajorVersionAndNonsenseAreRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new VersionCatalogue(Map.of("7.2", "8.0")).successor("7.2", "7.2"))
                .withMessageContaining("entry 7.2: 8.0 is a different major version")
                .withMessageContaining("set it in spec.version");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new VersionCatalogue(Map.of("7.2", "latest")).successor("7.2.1", "7.2.1"))
                .withMessage(
                        "ConfigMap redtier-versions, entry 7.2: \"latest\" is not a valid version; use a version such as 7.2.11");
    }
}
