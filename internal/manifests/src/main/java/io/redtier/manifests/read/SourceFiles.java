package io.redtier.manifests.read;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Collects files of manifests, up to a total size. Each exception has a message for the user. Not thread-safe. */
public final class SourceFiles {

    public static final int MAX_BYTES = 16 << 20;

    static final Pattern MANIFEST = Pattern.compile("(?is).*\\.(json|ya?ml)");

    private final List<SourceFile> files = new ArrayList<>();
    private final Set<Path> seen = new HashSet<>();
    private final Predicate<Path> excluded;
    private int bytes;

    public SourceFiles() {
        this(path -> false);
    }

    /** @param excluded selects the files and directories to leave out */
    public SourceFiles(Predicate<Path> excluded) {
        this.excluded = excluded;
    }

    /**
     * Adds a file, or the YAML and JSON files of a directory in the order of their names. Skips a directory's hidden
     * entries, and files that were added before.
     *
     * @throws FileNotFoundException if the path does not exist
     */
    public SourceFiles add(Path path, boolean recursive) throws IOException {
        try {
            if (excluded.test(path) || !seen.add(path.toAbsolutePath().normalize())) {
                return this;
            }
            if (Files.isDirectory(path)) {
                addDirectory(path, recursive);
                return this;
            }
            try (InputStream content = Files.newInputStream(path)) {
                return add(path.toString(), content);
            }
        } catch (NoSuchFileException e) {
            throw new FileNotFoundException(path + " does not exist; name a file or a directory of manifests");
        } catch (AccessDeniedException e) {
            throw new IOException(path + " cannot be read; give this user the permission", e);
        }
    }

    public SourceFiles add(String name, InputStream content) throws IOException {
        byte[] read = content.readNBytes(MAX_BYTES - bytes + 1);
        bytes += read.length;
        if (bytes > MAX_BYTES) {
            throw new IOException("with " + name + ", the files have more than " + (MAX_BYTES >> 20)
                    + " MiB; leave out files without Redtier's resources, for example with --exclude");
        }
        files.add(new SourceFile(name, read));
        return this;
    }

    private void addDirectory(Path directory, boolean recursive) throws IOException {
        List<Path> entries;
        try (Stream<Path> listed = Files.list(directory)) {
            entries = listed.filter(entry -> !entry.getFileName().toString().startsWith("."))
                    .sorted()
                    .toList();
        }
        for (Path entry : entries) {
            // Links to directories could form a cycle.
            boolean wanted = Files.isDirectory(entry)
                    ? recursive && !Files.isSymbolicLink(entry)
                    : MANIFEST.matcher(entry.getFileName().toString()).matches();
            if (wanted) {
                add(entry, recursive);
            }
        }
    }

    public List<SourceFile> list() {
        return List.copyOf(files);
    }
}
