package io.redtier.apps;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds broken relative links in Markdown files, and broken references to the pages in docs and dev in all other files.
 * Links to other sites are not followed.
 */
final class LinkCheck {

    private static final Set<String> GENERATED = Set.of(".git", ".redtier", ".idea", "target", "node_modules");
    private static final Pattern EXTERNAL = Pattern.compile("[a-zA-Z][a-zA-Z0-9+.-]*:|//");
    private static final Pattern REFERENCE = Pattern.compile("\\b(?:docs|dev)/[\\w-]+\\.md(#[\\w-]+)?");

    private final Path root;
    private final Map<Path, MarkdownPage> pages = new TreeMap<>();
    private final Map<Path, List<String>> references = new TreeMap<>();

    /** Reads every file below {@code root}, except build output. */
    LinkCheck(Path root) throws IOException {
        this.root = root.toRealPath();
        Files.walkFileTree(this.root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                boolean generated = !directory.equals(LinkCheck.this.root)
                        && GENERATED.contains(directory.getFileName().toString());
                return generated ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isRegularFile()) {
                    read(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private void read(Path file) throws IOException {
        // Unlike Files.readString, this accepts binary files.
        String text = new String(Files.readAllBytes(file), UTF_8);
        if (file.toString().endsWith(".md")) {
            pages.put(file, MarkdownPage.parse(text));
        } else if (text.contains(".md")) {
            references.put(
                    file,
                    REFERENCE.matcher(text).results().map(MatchResult::group).toList());
        }
    }

    /** Returns a line with file, link and problem for each broken link. */
    List<String> brokenLinks() {
        List<String> broken = new ArrayList<>();
        pages.forEach((file, page) -> page.destinations().stream()
                .filter(link -> !EXTERNAL.matcher(link).lookingAt())
                .forEach(link -> check(file, file.getParent(), link, broken)));
        references.forEach((file, links) -> links.forEach(link -> check(file, root, link, broken)));
        return broken;
    }

    private void check(Path file, Path base, String link, List<String> broken) {
        String[] parts = URLDecoder.decode(link.replace("+", "%2B"), UTF_8).split("#", 2);
        Path target = parts[0].isEmpty() ? file : base.resolve(parts[0]).normalize();
        problem(target, parts.length > 1 ? parts[1] : "")
                .ifPresent(problem -> broken.add(root.relativize(file) + ": " + link + ": " + problem));
    }

    private Optional<String> problem(Path target, String anchor) {
        if (!target.startsWith(root) || !Files.exists(target)) {
            return Optional.of("no such file");
        }
        MarkdownPage page = pages.get(target);
        boolean missing = page != null && !anchor.isEmpty() && !page.anchors().contains(anchor);
        return missing ? Optional.of("no such heading") : Optional.empty();
    }
}
