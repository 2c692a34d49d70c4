package io.redtier.runtime.mask;

import io.redtier.runtime.protocol.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Pattern;

/**
 * Writes the replacement of one credential: three asterisks and the first digits of its SHA-256. The digits tell a few
 * values apart, and are too few to confirm a guess. Operator and instances must agree on the result. Pure.
 */
final class Mask {

    /** The replacement of a password, which gets no digits. */
    static final String BARE = "***";

    private static final int MAX_START = 8;

    /** A shorter value may be guessable, so it gets two digits instead of four. */
    private static final int LONG_VALUE = 20;

    /** Also matches a mask that was truncated along with its key. */
    private static final Pattern MASKED =
            Pattern.compile("[^*]{0,8}\\*{3}(?:[0-9a-f]{2}){0,2}|[^*]{0,8}\\*{1,3}[0-9a-f]{0,4}\\.{3}");

    private Mask() {}

    static boolean isMask(String value) {
        return MASKED.matcher(value).matches();
    }

    /** Hides all of a value. */
    static String of(String value) {
        return isMask(value) ? value : BARE + Sha256.hex(value, value.length() < LONG_VALUE ? 1 : 2);
    }

    /** Keeps up to a quarter of a random value, which may as well be an ID that its owner must recognize. */
    static String withStart(String value) {
        return value.substring(0, Math.min(MAX_START, value.length() / 4)) + of(value);
    }

    /** Hides the value after a scheme. The digits of {@code Basic} depend only on the user name. */
    static String afterScheme(String scheme, String value) {
        if (isMask(value) || !scheme.regionMatches(true, 0, "Basic", 0, "Basic".length())) {
            return of(value);
        }
        try {
            String decoded = new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8);
            int colon = decoded.indexOf(':');
            return colon < 0 ? BARE : BARE + Sha256.hex(decoded.substring(0, colon), 2);
        } catch (IllegalArgumentException e) {
            return BARE;
        }
    }
}
