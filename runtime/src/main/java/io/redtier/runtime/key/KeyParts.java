package io.redtier.runtime.key;

import java.util.Arrays;

/** The arguments of a method as one key: Spring's {@code SimpleKey} and Quarkus' {@code CompositeCacheKey}. */
public record KeyParts(Object[] parts) {
    @Override
    public boolean equals(Object other) {
        return other instanceof KeyParts key && Arrays.deepEquals(parts, key.parts);
    }

    @Override
    public int hashCode() {
        return Arrays.deepHashCode(parts);
    }

    @Override
    public String toString() {
        return Arrays.deepToString(parts);
    }
}
