package io.redtier.runtime.policy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Reads policy documents from the mounted file. It compares contents: the kubelet swaps symbolic links, so neither
 * file events nor modification times are reliable. A missing file changes nothing. Not thread-safe.
 */
public final class PolicyFile {
    /** The file's name in the mounted folder. */
    public static final String NAME = "policies.json";

    private final Path file;
    private final PolicyStore store;
    private byte[] last = {};

    public PolicyFile(Path directory, PolicyStore store) {
        this.file = directory.resolve(NAME);
        this.store = store;
    }

    /** Offers the file to the store if it has changed, or if the document in force may be forged. */
    public void check() {
        try {
            byte[] content = Files.readAllBytes(file);
            if (!Arrays.equals(content, last) || store.isDoubtful()) {
                last = content;
                store.offer(file.toString(), content);
            }
        } catch (NoSuchFileException e) {
            last = new byte[0];
        } catch (IOException | RuntimeException e) {
            // Unchecked exceptions, too: the periodic check must go on.
            store.refuse(file.toString(), "cannot be loaded: " + e);
        }
    }
}
