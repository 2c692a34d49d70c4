package io.redtier.runtime.cache.format;

/** Decides how much memory one entry may take, as it is stored and after decompression. Only the sidecar sets such a limit. */
@FunctionalInterface
public interface UnpackLimit {
    /**
     * Returns the most bytes that a reply or its decompression may have.
     *
     * @param declaredBytes the stored size, or the size that compressed data states, which is wrong if it is damaged
     */
    long grant(long declaredBytes);

    /** Returns the same limit for every entry. */
    static UnpackLimit of(long bytes) {
        return declaredBytes -> bytes;
    }

    /** An entry is larger than the limit. Unlike an unreadable entry, it stays in Redis, and is not a miss. */
    final class ExceededException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final long bytes;

        public ExceededException(long bytes) {
            super("the cached value has " + bytes + " bytes", null, false, false);
            this.bytes = bytes;
        }

        /** Returns the stored size or the size after decompression, or a lower bound if the entry understates its size. */
        public long bytes() {
            return bytes;
        }
    }
}
