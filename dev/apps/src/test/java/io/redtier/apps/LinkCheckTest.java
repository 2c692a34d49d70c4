package io.redtier.apps;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinkCheckTest {

    /** A constant, so that the check of the repository does not take the examples below for references. */
    private static final String DOCS = "docs/";

    @TempDir
    Path root;

    @Test
    void theRepositoryHasNoBrokenLinks() throws IOException {
        Path repository = Path.of("../..");

        assertThat(repository.resolve("docs/quickstart.md")).exists();
        assertThat(String.join("\n", new LinkCheck(repository).brokenLinks())).isEmpty();
    }

    @Test
    void reportsMissingFilesAndHeadingsInMarkdown() throws IOException {
        write("guide/a.md", "# One\n[ok](#one) [ok](../README.md) [bad](#two)\n```sh\n# Two\n```\n");
        write("README.md", """
                [ok](guide) [ok](guide/a.md#one) [outside](..) ![bad](gone.png) <img src="lost.png">

                | page |
                |---|
                | [bad][reference] |

                [reference]: guide/a.md#One
                """);

        assertThat(new LinkCheck(root).brokenLinks())
                .containsExactly(
                        "README.md: ..: no such file",
                        "README.md: gone.png: no such file",
                        "README.md: lost.png: no such file",
                        "README.md: guide/a.md#One: no such heading",
                        "guide/a.md: #two: no such heading");
    }

    @Test
    void reportsBrokenReferencesInOtherFiles() throws IOException {
        write(DOCS + "a.md", "# One\n");
        write("chart/alerts.yaml", "See %1$sa.md#one, %1$sa.md#two and %1$sb.md.".formatted(DOCS));

        assertThat(new LinkCheck(root).brokenLinks())
                .containsExactly(
                        "chart/alerts.yaml: " + DOCS + "a.md#two: no such heading",
                        "chart/alerts.yaml: " + DOCS + "b.md: no such file");
    }

    @Test
    void ignoresCodeOtherSitesAndBuildOutput() throws IOException {
        write("README.md", "`[a](gone.md)` [b](https://example.com/gone.md)\n```\n[c](gone.md)\n```\n");
        write("module/target/copy.md", "[d](gone.md)");

        assertThat(new LinkCheck(root).brokenLinks()).isEmpty();
    }

    @Test
    void derivesAnchorsAsGitHubDoes() {
        MarkdownPage page = MarkdownPage.parse("""
                # From 0.2.0
                ## `spec.max_size`, [TLS](tls.md) & CA
                ## Limits
                ## Limits
                <a id="custom"></a>
                """);

        assertThat(page.anchors())
                .containsExactlyInAnyOrder("from-020", "specmax_size-tls--ca", "limits", "limits-1", "custom");
    }

    private void write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
