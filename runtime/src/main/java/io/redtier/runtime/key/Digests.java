package io.redtier.runtime.key;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Computes SHA-256 of strings. Pure. */
public final class Digests {
    private Digests() {}

    /** Returns the digest of a string's UTF-16 code units, so that lone surrogates stay distinct. */
    public static byte[] sha256(CharSequence text) {
        ByteBuffer units = ByteBuffer.allocate(2 * text.length());
        units.asCharBuffer().put(text.toString());
        try {
            return MessageDigest.getInstance("SHA-256").digest(units.array());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime does not provide SHA-256", e);
        }
    }

    /** Returns the first 64 bits of {@link #sha256}. */
    public static long fingerprint(CharSequence text) {
        return ByteBuffer.wrap(sha256(text)).getLong();
    }
}
