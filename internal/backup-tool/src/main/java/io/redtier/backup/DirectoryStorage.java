package io.redtier.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Backups on a volume. Thread-safe. */
final class DirectoryStorage implements BackupStorage {
    private final Path root;

    DirectoryStorage(Path root) {
        this.root = root.normalize();
    }

    @Override
    public void write(String path, Content content) throws IOException {
        Path file = resolve(path);
        try {
            Files.createDirectories(file.getParent());
        } catch (FileSystemException e) {
            throw unwritable(e);
        }
        Path unfinished = file.resolveSibling(file.getFileName() + ".unfinished");
        try {
            try (OutputStream out = Files.newOutputStream(unfinished)) {
                content.writeTo(out);
            }
            try (FileChannel written = FileChannel.open(unfinished, StandardOpenOption.WRITE)) {
                written.force(true); // nobody is told of a backup that a power cut could undo
            }
            Files.move(unfinished, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        } catch (AccessDeniedException e) {
            throw unwritable(e);
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).contains("No space left")) {
                throw new StorageException(
                        "the backup volume is full; expand it, or keep fewer backups (spec.backup.retention)", e);
            }
            throw e;
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    private StorageException unwritable(FileSystemException e) {
        return new StorageException(
                "the backup volume is not writable (" + e.getClass().getSimpleName() + " at "
                        + root.relativize(Path.of(e.getFile())) + "); give the pod's group write permission",
                e);
    }

    @Override
    public InputStream read(String path) throws IOException {
        Path file = resolve(path);
        if (Files.isRegularFile(file.getParent())) {
            throw new NoSuchFileException(path);
        }
        return open(file);
    }

    private InputStream open(Path file) throws IOException {
        try {
            return Files.newInputStream(file);
        } catch (AccessDeniedException e) {
            throw unreadable(file, e);
        }
    }

    private StorageException unreadable(Path file, AccessDeniedException e) {
        return new StorageException(
                "/" + root.relativize(file) + " on the volume is not readable; give the pod's group read permission",
                e);
    }

    @Override
    public List<StoredFile> list(String directory, String start) throws IOException {
        Path folder = directory.isEmpty() ? root : resolve(directory);
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        List<StoredFile> found = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                if (name.startsWith(start) && !Files.isDirectory(file)) {
                    // A broken link stays in the list, so that it is reported instead of skipped.
                    found.add(
                            Files.isRegularFile(file)
                                    ? new StoredFile(name, Files.size(file), () -> open(file))
                                    : new StoredFile(name, 0, InputStream::nullInputStream));
                }
            }
        } catch (AccessDeniedException e) {
            throw unreadable(folder, e);
        }
        return found;
    }

    @Override
    public void delete(String folder) throws IOException {
        List<Path> all;
        try (Stream<Path> files = Files.walk(resolve(folder))) {
            all = files.sorted(Comparator.reverseOrder()).toList();
        } catch (NoSuchFileException e) {
            return;
        }
        for (Path file : all) {
            Files.deleteIfExists(file);
        }
    }

    private Path resolve(String path) throws IOException {
        Path file = root.resolve(path).normalize();
        if (!file.startsWith(root) || file.equals(root)) {
            throw new IOException(path + " is not a backup directory");
        }
        return file;
    }
}
