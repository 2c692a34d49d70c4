package io.redtier.apps;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.module.ModuleFinder;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModuleNamesIT {
    /** The JDK also rejects a jar whose service files name classes that the jar lacks. */
    @ParameterizedTest
    @CsvSource({
        "runtime, redtier-runtime, io.redtier.runtime",
        "testkit, redtier-testkit, io.redtier.testkit",
        "spring/starter, redtier-spring-boot-starter, io.redtier.spring",
        "quarkus/runtime, redtier-quarkus, io.redtier.quarkus",
        "quarkus/deployment, redtier-quarkus-deployment, io.redtier.quarkus.deployment"
    })
    void aJarIsAModuleWithOnlyItsOwnPackages(String directory, String artifact, String name) {
        Path jar = Path.of("..", "..", directory, "target", artifact + "-" + LocalRepository.VERSION + ".jar");

        assertThat(ModuleFinder.of(jar).find(name))
                .hasValueSatisfying(
                        module -> assertThat(module.descriptor().packages()).allMatch(inJar -> inJar.startsWith(name)));
    }
}
