package io.redtier.apps;

import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the tests which the manual cites as evidence exist, and that the default run covers each guarantee. */
class NamedTestsTest {

    private static final Path ROOT = Path.of("../..");
    private static final Pattern MODULE = Pattern.compile("<module>(.*?)</module>");
    private static final Pattern TEST_NAME = Pattern.compile("`([A-Z][a-z]\\w*(?:IT|Test))`");
    private static final Pattern TEST = Pattern.compile("@(Test|ParameterizedTest|TestFactory|Property)\\b");

    /** The annotations of one method, up to its return type. */
    private static final Pattern ANNOTATIONS = Pattern.compile("(?ms)^    @.*?^    (void|\\w+<DynamicTest>) ");

    @ParameterizedTest
    @ValueSource(strings = {"dev/guarantee-tests.md", "dev/stored-formats.md"})
    void everyNamedTestExists(String page) throws IOException {
        Set<String> named = groups(TEST_NAME, ROOT.resolve(page));
        assertThat(named).isNotEmpty();

        testSources().forEach(source -> named.remove(className(source)));

        assertThat(named).as("tests that %s names, but no module has", page).isEmpty();
    }

    @Test
    void everyGuaranteeNamesATestOfTheDefaultRun() throws IOException {
        List<String> promises = Files.readAllLines(ROOT.resolve("dev/guarantee-tests.md")).stream()
                .filter(line -> line.startsWith("| ") && !line.startsWith("| Promise |"))
                .toList();
        List<Path> sources = testSources();

        assertThat(promises).isNotEmpty().allSatisfy(promise -> assertThat(
                        sources.stream().filter(source -> promise.contains("`" + className(source) + "`")))
                .as("the classes that the row names")
                .anySatisfy(source -> assertThat(hasDefaultTest(Files.readString(source)))
                        .as("%s has a test without @Slow", className(source))
                        .isTrue()));
    }

    private static boolean hasDefaultTest(String source) {
        return !source.contains("\n@Slow")
                && ANNOTATIONS
                        .matcher(source)
                        .results()
                        .map(MatchResult::group)
                        .anyMatch(annotations -> TEST.matcher(annotations).find() && !annotations.contains("@Slow"));
    }

    private static List<Path> testSources() throws IOException {
        List<Path> all = new ArrayList<>();
        for (String module : groups(MODULE, ROOT.resolve("pom.xml"))) {
            Path sources = ROOT.resolve(module).resolve("src/test/java");
            if (Files.isDirectory(sources)) {
                try (Stream<Path> files = Files.walk(sources)) {
                    files.filter(Files::isRegularFile).forEach(all::add);
                }
            }
        }
        return all;
    }

    private static String className(Path source) {
        return source.getFileName().toString().replace(".java", "");
    }

    private static Set<String> groups(Pattern pattern, Path file) throws IOException {
        return pattern.matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .collect(toCollection(HashSet::new));
    }
}
