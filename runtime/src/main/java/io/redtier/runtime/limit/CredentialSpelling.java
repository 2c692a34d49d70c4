package io.redtier.runtime.limit;

import java.util.Base64;
import java.util.Locale;

/**
 * Gives all spellings of a credential the same text. The scheme is case-insensitive, and any number of spaces may follow
 * it (RFC 9110, section 11). The result is part of Redis keys, so it must never change. Pure functions.
 */
final class CredentialSpelling {
    private static final String BASIC = "Basic";

    /** The usual spellings. Any other scheme is written with one capital letter. */
    private static final String[] SCHEMES = {
        "Bearer",
        BASIC,
        "DPoP",
        "Token",
        "ApiKey",
        "Api-Key",
        "AWS4-HMAC-SHA256",
        "GenieKey",
        "GNAP",
        "HMAC",
        "HOBA",
        "JWT",
        "NTLM",
        "OAuth",
        "PrivateToken",
        "SCRAM-SHA-1",
        "SCRAM-SHA-256",
        "SharedKey",
        "SSWS",
        "vapid"
    };

    /** The schemes that are also recognized in other headers than Authorization. */
    private static final int TOKEN_SCHEMES = 3;

    private CredentialSpelling() {}

    /** Returns the usual spelling of a header's value. A value without a scheme stays as it is. */
    static String usual(String header, String value) {
        boolean authorization = header.equalsIgnoreCase("Authorization");
        for (int i = 0; i < (authorization ? SCHEMES.length : TOKEN_SCHEMES); i++) {
            String scheme = SCHEMES[i];
            int end = scheme.length();
            if (value.length() > end && isSpace(value.charAt(end)) && value.regionMatches(true, 0, scheme, 0, end)) {
                return written(scheme, value);
            }
        }
        for (int end = 1; authorization && end < value.length(); end++) {
            if (isSpace(value.charAt(end))) {
                return written(
                        value.substring(0, 1).toUpperCase(Locale.ROOT)
                                + value.substring(1, end).toLowerCase(Locale.ROOT),
                        value);
            }
        }
        return value;
    }

    /** @param value begins with some spelling of the scheme */
    private static String written(String scheme, String value) {
        int end = Math.min(scheme.length(), value.length() - 1);
        if (scheme.equals(BASIC)) {
            return BASIC + ' ' + padded(value.substring(end).strip());
        }
        boolean unchanged = value.startsWith(scheme)
                && value.charAt(end) == ' '
                && value.length() > end + 1
                && !Character.isWhitespace(value.charAt(end + 1))
                && !Character.isWhitespace(value.charAt(value.length() - 1));
        return unchanged ? value : scheme + ' ' + value.substring(end).strip();
    }

    /** Decoders accept Base64 without padding, and ignore the unused bits of the last character. */
    private static String padded(String base64) {
        try {
            return Base64.getEncoder().encodeToString(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException e) {
            return base64;
        }
    }

    private static boolean isSpace(char character) {
        return character == ' ' || character == '\t';
    }
}
