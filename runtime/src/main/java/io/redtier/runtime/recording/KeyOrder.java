package io.redtier.runtime.recording;

/**
 * The order in which the keys of a cache are sampled. The highest bits of a key's position come from its {@link String#hashCode},
 * which is the same in every JVM, so a read of a key outside the sample does not pay for the {@link KeyedHash}. Immutable.
 */
final class KeyOrder {
    private static final int LOW_BITS = 51;
    private static final long LOW_MASK = (1L << LOW_BITS) - 1;

    private final KeyedHash hash;
    private final long seed;

    KeyOrder(KeyedHash hash) {
        this.hash = hash;
        this.seed = hash.of("order");
    }

    /** Returns a number from 0 to {@link Long#MAX_VALUE} that identifies the key. */
    long position(String key) {
        return lowerBound(key) | (hash.of(key) & LOW_MASK);
    }

    /** Returns the position with its low bits cleared. The mixing is that of SplitMix64. */
    long lowerBound(String key) {
        long mixed = seed + key.hashCode() * 0x9e3779b97f4a7c15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed & Long.MAX_VALUE & ~LOW_MASK;
    }
}
