package io.redtier.manifests.render;

import io.redtier.compiler.rules.Generations;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.runtime.document.InvalidDocumentException;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The directory from which the sidecar and the library read the document. Files are replaced atomically. */
public record PolicyDirectory(Path path, Clock clock) {

    /** @param changed false if the directory had this document already */
    public record Written(long generation, boolean changed) {}

    public Path file() {
        return path.resolve(PublishedNames.DOCUMENT);
    }

    /** Writes the document for a local Redis, with a higher generation if it differs from the present document. */
    public Written write(PolicyDocument content, LocalRedis redis) throws IOException {
        Files.createDirectories(path);
        Optional<PolicyDocument> present = present();
        PolicyDocument document = Generations.number(
                redis.connect(content),
                present.map(old -> List.of(new Generations.Published(old.generation(), Generations.json(old))))
                        .orElse(List.of()),
                clock.instant());
        for (Map.Entry<String, String> entry : redis.credentials().entrySet()) {
            replace(path.resolve(entry.getKey()), entry.getValue().getBytes(StandardCharsets.UTF_8), "rw-------");
        }
        boolean changed = present.isEmpty() || present.get().generation() != document.generation();
        if (changed) {
            replace(file(), PolicyDocuments.write(document), "rw-r--r--");
        }
        return new Written(document.generation(), changed);
    }

    private Optional<PolicyDocument> present() throws IOException {
        try {
            return Optional.of(PolicyDocuments.read(Files.readAllBytes(file())));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (InvalidDocumentException e) {
            throw new IOException(
                    file() + " is not a policy document and is kept; remove it, or choose another directory", e);
        }
    }

    private void replace(Path file, byte[] content, String permissions) throws IOException {
        Path next = Files.createTempFile(path, ".redtier-", ".tmp");
        try {
            Files.write(next, content);
            PosixFileAttributeView posix = Files.getFileAttributeView(next, PosixFileAttributeView.class);
            if (posix != null) {
                posix.setPermissions(PosixFilePermissions.fromString(permissions));
            }
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(next);
        }
    }
}
