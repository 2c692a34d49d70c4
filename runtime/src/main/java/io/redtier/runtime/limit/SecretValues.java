package io.redtier.runtime.limit;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Hashes the values of secret key parts. The result is part of Redis keys, so it must never change. */
final class SecretValues {
    private static final String PREFIX = "sha256:";
    private static final int BYTES = 16;

    private SecretValues() {}

    /** Returns {@code sha256:} followed by the first 32 hexadecimal digits of the value's SHA-256. */
    static String hash(String value) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(value.getBytes(StandardCharsets.UTF_8));
            return PREFIX + HexFormat.of().formatHex(hash, 0, BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime does not provide SHA-256", e);
        }
    }
}
