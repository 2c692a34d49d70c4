package io.redtier.runtime.key;

import io.redtier.runtime.protocol.Sha256;
import java.nio.ByteBuffer;

/** Computes SHA-256 of strings. Pure. */
public final class Digests {
    private Digests() {}

    /** Returns the digest of a string's UTF-16 code units, so that lone surrogates stay distinct. */
    public static byte[] sha256(CharSequence text) {
        ByteBuffer units = ByteBuffer.allocate(2 * text.length());
        units.asCharBuffer().put(text.toString());
        return Sha256.newDigest().digest(units.array());
    }

    /** Returns the first 64 bits of {@link #sha256}. */
    public static long fingerprint(CharSequence text) {
        return ByteBuffer.wrap(sha256(text)).getLong();
    }
}
