package io.redtier.manifests.read;

import io.redtier.manifests.read.Finding.Severity;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Finds Redtier's resources in the subdirectories that {@link SourceFiles} has skipped. Not thread-safe. */
public final class SkippedFiles extends SimpleFileVisitor<Path> {

    /** Also matches templates and files with syntax errors. In a line of JSON, {@code #} starts no comment. */
    private static final Pattern RESOURCE =
            Pattern.compile("(?md)^(?:[^#\\n]*?|[ \\t]*[\\[{].*?)apiVersion[\"']?\\s*:\\s*[\"']?redtier\\.io");

    private final Predicate<Path> excluded;
    private final Set<Path> seen = new HashSet<>();
    private final List<Finding> findings = new ArrayList<>();

    private SkippedFiles(Predicate<Path> excluded) {
        this.excluded = excluded;
    }

    /** Returns an error for each file below the directories that has a resource, and is neither read nor excluded. */
    public static List<Finding> find(List<Path> directories, List<SourceFile> read, Predicate<Path> excluded)
            throws IOException {
        SkippedFiles search = new SkippedFiles(excluded);
        for (SourceFile file : read) {
            if (new File(file.name()).isFile()) {
                search.seen.add(Path.of(file.name()).toRealPath());
            }
        }
        for (Path directory : directories) {
            Files.walkFileTree(directory, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, search);
        }
        return search.findings.stream()
                .sorted(Comparator.comparing(Finding::file))
                .toList();
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) throws IOException {
        return directory.endsWith(".git") || excluded.test(directory) || !seen.add(directory.toRealPath())
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        String name = file.getFileName().toString();
        if (!attributes.isRegularFile()
                || name.startsWith(".")
                || !SourceFiles.MANIFEST.matcher(name).matches()
                || excluded.test(file)
                || !seen.add(file.toRealPath())) {
            return FileVisitResult.CONTINUE;
        }
        try (InputStream content = Files.newInputStream(file)) {
            if (RESOURCE.matcher(ManifestReader.text(content.readNBytes(SourceFiles.MAX_BYTES)))
                    .find()) {
                add(
                        Severity.error,
                        file,
                        "the file has Redtier's resources, but its directory is not checked; add -R, name"
                                + " a hidden or linked directory with -f, or leave the directory out with --exclude");
            }
            return FileVisitResult.CONTINUE;
        } catch (IOException e) {
            return visitFileFailed(file, e);
        }
    }

    @Override
    public FileVisitResult visitFileFailed(Path path, IOException failure) {
        if (!(failure instanceof FileSystemLoopException) && !excluded.test(path)) {
            add(
                    Severity.warning,
                    path,
                    "cannot be searched for Redtier's resources; make it readable, or use --exclude");
        }
        return FileVisitResult.CONTINUE;
    }

    private void add(Severity severity, Path path, String message) {
        findings.add(new Finding(severity, path.toString(), 0, null, "SkippedDirectory", message));
    }
}
