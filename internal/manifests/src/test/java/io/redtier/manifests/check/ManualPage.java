package io.redtier.manifests.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.Manifest;
import io.redtier.manifests.read.ManifestReader;
import io.redtier.manifests.read.SourceFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A Markdown page with manifests. A block without {@code apiVersion} is a fragment, and is ignored.
 *
 * @param name the path from the root of the repository
 */
record ManualPage(String name, String markdown) {

    static final Path ROOT = Path.of("../..");

    /** The namespace in which the manual applies manifests that name none. */
    private static final String NAMESPACE = "shop";

    /** A code fence, a YAML document separator, or the start or the end of a here-document. */
    private static final Pattern BOUNDARY = Pattern.compile("\\s*(```.*|---\\s*|[A-Z]+)|.*<<-?\\s*['\"]?[A-Z]+.*");

    private static final Pattern API_VERSION = Pattern.compile("(?m)^\\s*\\{?\"?apiVersion\"?:");
    private static final Pattern YAML_LINK = Pattern.compile("]\\(([^):]+\\.yaml)\\)");

    /** A link to the page that prints a RedisCluster, with a text such as "RedisCluster `jobs`". */
    private static final Pattern PAGE_LINK = Pattern.compile("\\[RedisCluster `[^`]+`]\\(([^):#]+\\.md)");

    static ManualPage read(String name) throws IOException {
        return new ManualPage(name, Files.readString(ROOT.resolve(name)));
    }

    List<Manifest> manifests() {
        return manifests(source());
    }

    /** Returns the errors, and the references to an unknown Redis, if the page is applied after the files it links. */
    List<String> problems() throws IOException {
        List<SourceFile> files = linkedRedisFiles();
        files.add(source());
        return ManifestCheck.of(files, new CheckOptions(NAMESPACE, false)).findings().stream()
                .filter(finding -> finding.isError() || finding.message().contains("is not among the valid objects"))
                .map(Finding::text)
                .toList();
    }

    private List<SourceFile> linkedRedisFiles() throws IOException {
        List<SourceFile> files = new ArrayList<>();
        List<Path> links = YAML_LINK
                .matcher(markdown)
                .results()
                .map(link -> Path.of(name).resolveSibling(link.group(1)).normalize())
                .distinct()
                .toList();
        for (Path link : links) {
            SourceFile file = new SourceFile(link.toString(), Files.readAllBytes(ROOT.resolve(link)));
            if (manifests(file).stream().anyMatch(ManualPage::isRedis)) {
                files.add(file);
            }
        }
        for (MatchResult link : PAGE_LINK.matcher(markdown).results().toList()) {
            Path page = Path.of(name).resolveSibling(link.group(1)).normalize();
            files.add(read(page.toString()).source());
        }
        return files;
    }

    /** Returns the page as YAML in which each manifest keeps its line numbers. */
    private SourceFile source() {
        List<String> lines = markdown.lines().toList();
        StringBuilder yaml = new StringBuilder();
        int start = 0;
        for (int end = 0; end < lines.size(); end++) {
            if (BOUNDARY.matcher(lines.get(end)).matches()) {
                String block = String.join("\n", lines.subList(start, end)).stripIndent();
                yaml.append(API_VERSION.matcher(block).find() ? block + "\n" : "\n".repeat(end - start));
                yaml.append("---\n");
                start = end + 1;
            }
        }
        return new SourceFile(name, yaml.toString().getBytes(UTF_8));
    }

    private static List<Manifest> manifests(SourceFile file) {
        return ManifestReader.read(List.of(file), NAMESPACE).manifests();
    }

    private static boolean isRedis(Manifest manifest) {
        return List.of("RedisCluster", "ExternalRedis").contains(manifest.kind());
    }
}
