package io.redtier.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Dependencies of the published library: none that the app's framework manages in another version. */
class PublishedJarIT {
    /** Applications do not inherit such a dependency. */
    private static final Pattern OPTIONAL = Pattern.compile(
            "<dependency>(?:(?!</dependency>).)*(?:<optional>true</optional>|<scope>provided</scope>)", Pattern.DOTALL);

    private static final Pattern ARTIFACT = Pattern.compile("<artifactId>(.+?)</artifactId>");

    @Test
    void theClassesOfOtherLibrariesHaveNamesOfTheirOwn() throws IOException {
        try (JarFile jar = new JarFile(
                Path.of("target", "redtier-runtime-2.0.0-SNAPSHOT.jar").toFile())) {
            assertThat(jar.stream().map(Object::toString).filter(name -> name.endsWith(".class")))
                    .contains("io/redtier/runtime/shaded/redis/clients/jedis/RedisClient.class")
                    .allMatch(name -> name.startsWith("io/redtier/runtime/"));
        }
    }

    @Test
    void anAppGetsNoBomAndNeitherJedisNorKotlin() throws IOException {
        String pom = Files.readString(Path.of("target/.flattened-pom.xml"));

        assertThat(pom).doesNotContain("<parent>", "<dependencyManagement>");
        List<String> artifacts = ARTIFACT.matcher(OPTIONAL.matcher(pom).replaceAll(""))
                .results()
                .map((MatchResult found) -> found.group(1))
                .toList();
        assertThat(artifacts)
                .containsExactlyInAnyOrder(
                        "redtier-runtime",
                        "jackson-databind",
                        "jackson-datatype-jsr310",
                        "jackson-datatype-jdk8",
                        "caffeine",
                        "micrometer-core",
                        "slf4j-api");
    }
}
