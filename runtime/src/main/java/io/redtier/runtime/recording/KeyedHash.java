package io.redtier.runtime.recording;

/**
 * SipHash-2-4 (Aumasson and Bernstein, "SipHash: a fast short-input PRF", 2012) of the UTF-16LE form of a string. The JDK's
 * keyed hashes would take longer than a hit in the near cache, and need an object for each thread. Immutable.
 */
record KeyedHash(long k0, long k1) {
    private static final int CHARS_PER_WORD = 4;

    /** @param salt 32 hexadecimal digits */
    static KeyedHash withSalt(String salt) {
        return new KeyedHash(
                Long.parseUnsignedLong(salt.substring(0, 16), 16), Long.parseUnsignedLong(salt.substring(16), 16));
    }

    /** Returns 63 bits of the hash. */
    long of(String text) {
        long v0 = k0 ^ 0x736f6d6570736575L;
        long v1 = k1 ^ 0x646f72616e646f6dL;
        long v2 = k0 ^ 0x6c7967656e657261L;
        long v3 = k1 ^ 0x7465646279746573L;
        int words = text.length() / CHARS_PER_WORD + 1;
        // The pass after the last word is the finalization.
        for (int index = 0; index <= words; index++) {
            boolean finishing = index == words;
            long word = finishing ? 0 : word(text, index * CHARS_PER_WORD);
            v3 ^= word;
            v2 ^= finishing ? 0xff : 0;
            for (int rounds = finishing ? 4 : 2; rounds > 0; rounds--) {
                v0 += v1;
                v1 = Long.rotateLeft(v1, 13) ^ v0;
                v0 = Long.rotateLeft(v0, 32);
                v2 += v3;
                v3 = Long.rotateLeft(v3, 16) ^ v2;
                v0 += v3;
                v3 = Long.rotateLeft(v3, 21) ^ v0;
                v2 += v1;
                v1 = Long.rotateLeft(v1, 17) ^ v2;
                v2 = Long.rotateLeft(v2, 32);
            }
            v0 ^= word;
        }
        return (v0 ^ v1 ^ v2 ^ v3) & Long.MAX_VALUE;
    }

    /** The last word is incomplete, and has the length in bytes in its highest byte. */
    private static long word(String text, int start) {
        int chars = Math.min(CHARS_PER_WORD, text.length() - start);
        long word = chars < CHARS_PER_WORD ? (2L * text.length()) << 56 : 0;
        for (int i = 0; i < chars; i++) {
            word |= (long) text.charAt(start + i) << (Character.SIZE * i);
        }
        return word;
    }
}
