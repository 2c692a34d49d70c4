package io.redtier.runtime.recording.format;

/**
 * Something that happened to a sampled key. Immutable.
 *
 * @param key    the keyed hash of the key, 0 or above
 * @param micros since the start of the recording; for a load, when it began
 * @param value  null unless the kind is {@code LOAD} or {@code WRITE}
 */
public record CacheEvent(long key, long micros, Kind kind, Value value) {
    /** The ordinal is stored. */
    public enum Kind {
        /** A hit or a miss. Reads that closely follow another read of the key are omitted. */
        READ,
        LOAD,
        WRITE,
        INVALIDATION,
        /** A load whose result was not cached. Omitted like reads. */
        UNCACHED
    }

    /**
     * Describes a stored value.
     *
     * @param bytes        the estimated memory in Redis
     * @param digest       a keyed hash of the content
     * @param version      changes with each purge, and each invalidation by tag or by path, that applies to the value
     * @param maxTtlMillis the TTL that the value has regardless of the policy's {@code ttl}, or {@link #NO_MAX_TTL}
     */
    public record Value(int bytes, int digest, int version, int maxTtlMillis, int loadMillis) {
        public static final int NO_MAX_TTL = Integer.MAX_VALUE;
    }
}
