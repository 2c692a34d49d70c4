package io.redtier.manifests.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.redtier.manifests.read.Finding.Severity;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ManifestReaderTest {

    private static final String YAML = "apiVersion: redtier.io/v1\nkind: A\nspec:\n  name: ä/b\n";
    private static final String JSON =
            "{\n\t\"apiVersion\":\"redtier.io/v1\",\n\t\"kind\":\"A\",\n\t\"spec\":{\"name\":\"\\u00e4\\/b\"}\n}";

    private static ManifestReader.Result read(byte[] content) {
        return ManifestReader.read(List.of(new SourceFile("f", content)), "default");
    }

    private static ManifestReader.Result read(String text) {
        return read(text.getBytes(UTF_8));
    }

    static Stream<Arguments> savedForms() {
        return Stream.of(
                arguments("several documents", 2, (YAML + "--- # next\n" + YAML).getBytes(UTF_8)),
                arguments("empty documents", 1, ("---\n---\n# no\n---\n" + YAML + "...\n---").getBytes(UTF_8)),
                arguments(
                        "CRLF", 2, (YAML + "---\n" + YAML).replace("\n", "\r\n").getBytes(UTF_8)),
                arguments("byte order marks", 2, ("\uFEFF" + YAML + "---\n\uFEFF" + YAML).getBytes(UTF_8)),
                arguments("UTF-16", 1, ("\uFEFF" + YAML).getBytes(UTF_16LE)),
                arguments("JSON with tabs", 1, JSON.getBytes(UTF_8)),
                arguments("JSON in a row", 3, (JSON + JSON + "\n---\n" + JSON).getBytes(UTF_8)),
                arguments(
                        "JSON with a comment",
                        2,
                        ("---\n" + JSON.replaceAll("\t|\\\\(?=/)", "") + "\n# next\n---\n" + YAML).getBytes(UTF_8)),
                arguments(
                        "YAML that starts like JSON",
                        1,
                        "{\"apiVersion\": redtier.io/v1, kind: A, spec: {name: ä/b},}".getBytes(UTF_8)),
                arguments("a List", 2, ("{\"kind\":\"List\",\"items\":[" + JSON + "," + JSON + "]}").getBytes(UTF_8)),
                arguments(
                        "a typed list",
                        1,
                        "{apiVersion: redtier.io/v1, kind: AList, items: [{spec: {name: ä/b}}]}".getBytes(UTF_8)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("savedForms")
    void readsFilesAsPeopleSaveThem(String form, int objects, byte[] content) {
        ManifestReader.Result result = read(content);

        assertThat(result.findings()).as(form).isEmpty();
        assertThat(result.manifests()).hasSize(objects).allSatisfy(manifest -> assertThat(manifest.json())
                .isEqualTo(read(YAML).manifests().get(0).json()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            off        | false
            Y          | true
            "off"      | "off"
            !!str 1    | "1"
            010        | 8
            08         | 8
            0x1F       | 31
            1_000      | 1000
            1e3        | 1000
            7.0        | 7
            7.2        | 7.2
            12:30      | "12:30"
            2026-01-01 | "2026-01-01"
            ~          | null
            """)
    void scalarsHaveTheTypesOfKubectl(String written, String json) {
        assertThat(read("kind: A\nvalue: " + written).manifests().get(0).json().get("value"))
                .hasToString(json);
    }

    @Test
    void resolvesAliasesAndMergeKeys() {
        Manifest manifest = read("""
                kind: A
                one: &shared
                  ttl: 1h
                  size: 1
                two:
                  <<: *shared
                  size: 2
                """).manifests().get(0);

        assertThat(manifest.json().get("two")).hasToString("{\"ttl\":\"1h\",\"size\":2}");
        assertThat(manifest.finding(Severity.error, "", "two.ttl: wrong").line())
                .isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({
        "spec.a.b: wrong, 5",
        "spec[a.b], 5",
        "spec.a.list[1].x, 9",
        "spec.a.missing, 6",
        "spec.ab, 4",
        "other, 3"
    })
    void findsTheLineOfAField(String field, int line) {
        Manifest manifest = read("""
                # first
                ---
                kind: A
                spec:
                  a.b: 1
                  a:
                    list:
                      - x: 1
                      - x: 2
                """).manifests().get(0);

        assertThat(manifest.finding(Severity.error, "", field).line()).isEqualTo(line);
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                arguments("spec:\n\tname: a\n", "f:3: error: YAML does not allow a tab"),
                arguments("a: 1\nname: {{ .Values.name }}\n", "f:3: error: this is an unrendered template"),
                arguments("{{- if .Values.on }}\nkind: B\n{{- end }}\n", "f:2: error: this is an unrendered template"),
                arguments("a:\n  b: 1\n c: 2\n", "f:4: error: invalid YAML"),
                arguments("a: 1\n<<<<<<< HEAD\nb: 2\n", "f:3: error: this is a marker of a merge conflict"),
                arguments("a:\u00a01\nb: 2\n", "f:2: error: the line has a no-break space"),
                arguments("```yaml\na: 1\n```\n", "f:2: error: this is a code fence"),
                arguments("a: 1\nb: \"\\UFFFFFFFF\"\n", "f:3: error: this escape sequence is not a character"),
                arguments("a: *b\n", "f:2: error: the alias *b"),
                arguments("a: &a [*a]\n", "f:2: error: the alias *a"),
                arguments("a: 1\nb: \0\n", "f:3: error: the control character U+0000"),
                arguments("{\"a\": 1,\n\"b\": 2]\n", "f:3: error: invalid JSON"),
                arguments("- apiVersion: redtier.io/v1\n", "f:2: error: this document is not a Kubernetes object"),
                arguments("a: " + "[".repeat(5000) + "\n", "f:2: error: the document has more than 100 levels"),
                arguments("# " + "x".repeat(3 << 20) + "\n", "f:1: error: the document has more than 3 MiB"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("mistakes")
    void namesTheCauseAndReadsTheOtherDocuments(String document, String message) {
        ManifestReader.Result result = read("---\n" + document + "---\n" + YAML);

        assertThat(result.findings())
                .map(Finding::text)
                .singleElement()
                .asString()
                .startsWith(message);
        assertThat(result.manifests()).hasSize(1);
    }

    @Test
    void limitsTheExpansionOfAliases() {
        StringBuilder laughs = new StringBuilder("kind: A\na0: &a0 [x, x]\n");
        for (int i = 1; i < 50; i++) {
            laughs.append("a%s: &a%s [*a%s, *a%s]\n".formatted(i, i, i - 1, i - 1));
        }

        assertThat(read(laughs + "---\n" + laughs).findings())
                .singleElement()
                .satisfies(finding -> assertThat(finding.message()).contains("more than 500000 values"));
    }

    @Test
    void warnsOfValuesThatWouldBeLost() {
        assertThat(read(YAML + "  name: c\n").findings())
                .map(Finding::text)
                .containsExactly("f:5: warning: the key \"name\" replaces the same key in line 4; remove one of them");
        assertThat(read(YAML.getBytes(ISO_8859_1)).findings())
                .map(Finding::reason)
                .containsExactly("Encoding");
    }

    @Test
    void readsTheManifestsOfADirectoryOnce(@TempDir Path directory) throws IOException {
        Files.createDirectory(directory.resolve("sub"));
        for (String name : List.of("b.yml", "a.JSON", "README.md", ".#b.yaml", "sub/c.yaml")) {
            Files.createFile(directory.resolve(name));
        }

        assertThat(new SourceFiles()
                        .add(directory, false)
                        .add(directory.resolve("b.yml"), false)
                        .list())
                .map(file -> directory.relativize(Path.of(file.name())).toString())
                .containsExactly("a.JSON", "b.yml");
        assertThat(new SourceFiles().add(directory, true).list()).hasSize(3);
        assertThatThrownBy(() -> new SourceFiles().add("big", new ByteArrayInputStream(new byte[(16 << 20) + 1])))
                .hasMessageContaining("more than 16 MiB");
    }

    /** The expected values are the output of kubectl 1.35. An arrow is a tab, and a pilcrow is a line break. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            v:→¶  a: b ; {"a":"b"}
            v:→a ; "a"
            v: →a→ ; "a"
            v: a→b ; "a\\tb"
            v: a→# c ; "a"
            v:→# c¶  a: b ; {"a":"b"}
            v→: a ; "a"
            "v"→: a ; "a"
            v: "a→b"→ ; "a\\tb"
            v: [a,→b]→ ; ["a","b"]
            v: {a:→b,¶→c: d} ; {"a":"b","c":"d"}
            v: |→¶  a→¶  →b ; "a\\t\\n\\tb\\n"
            v: |-→# c¶  a ; "a"
            v: &x→a ; "a"
            v: [&x a, *x→] ; ["a","a"]
            v: !!str→1 ; "1"
            v:¶-→a ; error
            v:¶- →a ; error
            v:¶-→¶  a: b ; error
            v:¶- a:→b ; [{"a":"b"}]
            v: a¶ →¶w: b ; "a"
            v: "a"¶→¶w: b ; error
            v: "a"¶  →¶w: b ; error
            v:¶→# c¶  a: b ; error
            v: a¶  →# c¶w: b ; "a"
            v:¶→a: b ; error
            v:¶  →a: b ; error
            v: a¶→¶w: b ; error
            v: a¶→b ; error
            v: a¶ →b ; "a b"
            v: "a¶→b" ; "a b"
            v: "a\\→b" ; "a\\tb"
            v: a¶...→ ; "a"
            v: a→¶  b ; "a b"
            v: |¶  a¶→¶w: b ; error
            v: [😀,→b] ; ["😀","b"]
            """)
    void readsTabsAsKubectlDoes(String written, String expected) {
        ManifestReader.Result result =
                read("---\t\nkind: A\n" + written.replace('→', '\t').replace('¶', '\n') + "\n");

        assertThat(
                        result.findings().isEmpty()
                                ? result.manifests().get(0).json().get("v").toString()
                                : "error")
                .isEqualTo(expected);
    }

    @Test
    void anUnreadableFileIsAnErrorOnlyIfItMentionsRedtier() {
        assertThat(read("\0GITCRYPT\0").findings()).map(Finding::severity).containsExactly(Severity.warning);
        assertThat(read(YAML.getBytes(UTF_16LE)).findings())
                .map(Finding::severity)
                .containsExactly(Severity.error);
    }
}
