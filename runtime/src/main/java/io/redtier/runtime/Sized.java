package io.redtier.runtime;

import org.jetbrains.annotations.ApiStatus;

/**
 * A value that knows its size. A near cache counts it as one of its {@code maxEntries} per started 4 KiB, which bounds
 * its memory; other values count as one.
 */
@ApiStatus.Internal
public interface Sized {
    /** Bytes in memory, about; 0 or above. */
    int bytes();
}
