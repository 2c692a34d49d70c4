package io.redtier.runtime.policy;

import io.redtier.runtime.contract.DocumentSignature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the mounted key with which the operator signs this workload's documents. Thread-safe. */
final class SigningKey {
    private final Path file;
    private volatile String last;

    /** @param bindingDirectory where credentials are mounted, too */
    SigningKey(Path bindingDirectory) {
        this.file = bindingDirectory.resolve(DocumentSignature.KEY_ENTRY);
    }

    /**
     * Empty until the key is mounted. Later it never becomes empty again: without its file, unsigned documents stay
     * refused. An unreadable key is an empty text, with which nothing is signed.
     */
    Optional<String> read() {
        try {
            String key = Files.readString(file).strip();
            if (!key.isEmpty()) {
                last = key;
            }
        } catch (NoSuchFileException e) {
            // An older operator, or the kubelet has yet to mount it.
        } catch (IOException e) {
            last = last == null ? "" : last;
        }
        return Optional.ofNullable(last);
    }
}
