package io.redtier.manifests.read;

import java.util.Arrays;

/**
 * The content of a file of manifests.
 *
 * @param name how findings name the file
 */
public record SourceFile(String name, byte[] content) {

    @Override
    public boolean equals(Object other) {
        return other instanceof SourceFile file && name.equals(file.name) && Arrays.equals(content, file.content);
    }

    @Override
    public int hashCode() {
        return 31 * name.hashCode() + Arrays.hashCode(content);
    }
}
