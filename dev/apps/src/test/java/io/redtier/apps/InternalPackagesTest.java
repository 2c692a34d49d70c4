package io.redtier.apps;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each package of a library is either public, with japicmp checks and Javadoc, or marked as internal. */
class InternalPackagesTest {
    private static final Path ROOT = Path.of("..", "..");

    @ParameterizedTest
    @ValueSource(strings = {"runtime", "testkit", "spring/starter", "spring/starter-test", "quarkus/runtime"})
    void theMarksTheJavadocAndJapicmpAgree(String module) throws IOException {
        List<String> checked = includes(ROOT.resolve(module), "japicmp-maven-plugin");
        List<String> documented = includes(ROOT, "maven-javadoc-plugin");
        Path sources = ROOT.resolve(module).resolve("src/main/java");
        List<Path> packages;
        try (Stream<Path> files = Files.walk(sources)) {
            packages = files.filter(Files::isRegularFile)
                    .map(Path::getParent)
                    .distinct()
                    .toList();
        }

        assertThat(packages).isNotEmpty().allSatisfy(directory -> {
            Path info = directory.resolve("package-info.java");
            String name = sources.relativize(directory).toString().replace('/', '.');
            boolean isPublic = checked.contains(name);
            assertThat(Files.readString(info).contains("ApiStatus.Internal"))
                    .as("%s has @ApiStatus.Internal", info)
                    .isEqualTo(!isPublic);
            assertThat(documented.stream().anyMatch(pattern -> matches(pattern, sources.relativize(info))))
                    .as("%s is in the Javadoc", name)
                    .isEqualTo(isPublic);
        });
    }

    private static boolean matches(String pattern, Path file) {
        return FileSystems.getDefault().getPathMatcher("glob:" + pattern).matches(file);
    }

    private static List<String> includes(Path module, String plugin) throws IOException {
        String pom = Files.readString(module.resolve("pom.xml"));
        int start = pom.indexOf("<artifactId>" + plugin);
        return Pattern.compile("<include>(.*)</include>")
                .matcher(pom.substring(start, pom.indexOf("</plugin>", start)))
                .results()
                .map(include -> include.group(1))
                .toList();
    }
}
