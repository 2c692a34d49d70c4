package io.redtier.operator;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Converts between strings and the Base64 values in the data of a Secret. Pure. */
public final class SecretData {

    private SecretData() {}

    public static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    public static String decode(String value) {
        return new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8);
    }
}
