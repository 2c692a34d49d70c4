package io.redtier.sample;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** patterns.md shows code as it is: each stretch of lines stands in the file that is named above it. */
class PatternsPageTest {
    private static final Path PAGE = Path.of("patterns.md");
    private static final List<Path> SOURCES = List.of(
            Path.of("src/main/java/io/redtier/sample"), Path.of("../quarkus/runtime/src/main/java/io/redtier/quarkus"));
    private static final Pattern CODE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final Pattern LINK = Pattern.compile("\\(#([a-z-]+)\\)");
    private static final Pattern FILE = Pattern.compile("(?m)^// (\\S+\\.java)\n");

    /**
     * Lines that stand together.
     *
     * @param file below the package of the shop, or of the Quarkus extension
     */
    record Excerpt(String file, List<String> lines) {}

    static Stream<Excerpt> excerpts() throws IOException {
        return CODE.matcher(Files.readString(PAGE))
                .results()
                .map(block -> block.group(1))
                .flatMap(PatternsPageTest::excerptsOf);
    }

    private static Stream<Excerpt> excerptsOf(String block) {
        assertThat(block).as("code without the file that it is from").startsWith("// ");
        List<String> files =
                FILE.matcher(block).results().map(name -> name.group(1)).toList();
        String[] texts = FILE.split(block, -1);
        return Stream.iterate(0, i -> i < files.size(), i -> i + 1)
                .flatMap(i ->
                        Stream.of(texts[i + 1].split("\n\n", -1)).map(text -> new Excerpt(files.get(i), lines(text))));
    }

    private static List<String> lines(String text) {
        return text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    }

    @ParameterizedTest
    @MethodSource("excerpts")
    void theLinesAreInTheSource(Excerpt excerpt) throws IOException {
        Path file = SOURCES.stream()
                .map(folder -> folder.resolve(excerpt.file()))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow();
        String source = String.join("\n", lines(Files.readString(file)));
        assertThat(source).contains(String.join("\n", excerpt.lines()));
    }

    @Test
    void everyPatternSaysWhenNotToUseIt() throws IOException {
        String page = Files.readString(PAGE);
        List<String> sections = List.of(page.split("\n## "));
        assertThat(sections.subList(1, sections.size())).isNotEmpty().allSatisfy(section -> assertThat(section)
                .contains("```java", "\n**Not** "));
        assertThat(LINK.matcher(page).results().map(link -> link.group(1)))
                .as("links to sections")
                .containsExactlyInAnyOrderElementsOf(sections.stream()
                        .skip(1)
                        .map(section -> section.lines().findFirst().orElseThrow())
                        .map(title ->
                                title.toLowerCase(Locale.ROOT).replace(",", "").replace(' ', '-'))
                        .toList());
    }
}
