package io.redtier.apps;

import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the tests which the manual cites as evidence exist. */
class NamedTestsTest {

    private static final Path ROOT = Path.of("../..");
    private static final Pattern MODULE = Pattern.compile("<module>(.*?)</module>");
    private static final Pattern TEST_NAME = Pattern.compile("`([A-Z][a-z]\\w*(?:IT|Test))`");

    @ParameterizedTest
    @ValueSource(strings = {"guarantees.md", "stored-formats.md"})
    void everyNamedTestExists(String page) throws IOException {
        Set<String> named = groups(TEST_NAME, ROOT.resolve("docs").resolve(page));
        assertThat(named).isNotEmpty();

        named.removeAll(testClasses());

        assertThat(named).as("tests that %s names, but no module has", page).isEmpty();
    }

    @Test
    void everyGuaranteeNamesATest() throws IOException {
        List<String> promises = Files.readAllLines(ROOT.resolve("docs/guarantees.md")).stream()
                .filter(line -> line.startsWith("| ") && !line.startsWith("| Promise |"))
                .toList();

        assertThat(promises).isNotEmpty().allMatch(TEST_NAME.asPredicate(), "names a test");
    }

    private static Set<String> testClasses() throws IOException {
        Set<String> classes = new HashSet<>();
        for (String module : groups(MODULE, ROOT.resolve("pom.xml"))) {
            Path sources = ROOT.resolve(module).resolve("src/test/java");
            if (Files.isDirectory(sources)) {
                try (Stream<Path> files = Files.walk(sources)) {
                    files.forEach(
                            file -> classes.add(file.getFileName().toString().replace(".java", "")));
                }
            }
        }
        return classes;
    }

    private static Set<String> groups(Pattern pattern, Path file) throws IOException {
        return pattern.matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .collect(toCollection(HashSet::new));
    }
}
