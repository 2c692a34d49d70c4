package io.redtier.httprules.request;

/** Normalizes paths as in RFC 3986, section 6.2.2, and also merges repeated slashes. Pure functions. */
public final class NormalPaths {
    private static final int ESCAPE_LENGTH = 3;

    private NormalPaths() {}

    /**
     * Returns the path with a leading slash, without dot segments, and with escapes only for characters that need them.
     *
     * @throws IllegalArgumentException if a {@code %} is not followed by two hexadecimal digits
     */
    public static String of(String raw) {
        String[] segments = decodeUnreserved(raw).split("/", -1);
        StringBuilder path = new StringBuilder(raw.length() + 1);
        for (int i = 0; i < segments.length; i++) {
            boolean isDots = segments[i].equals(".") || segments[i].equals("..");
            if (segments[i].equals("..")) {
                path.setLength(Math.max(0, path.lastIndexOf("/")));
            }
            if (!isDots || i == segments.length - 1) {
                if (path.isEmpty() || path.charAt(path.length() - 1) != '/') {
                    path.append('/');
                }
                path.append(isDots ? "" : segments[i]);
            }
        }
        return path.toString();
    }

    private static String decodeUnreserved(String raw) {
        StringBuilder decoded = new StringBuilder(raw.length());
        int copied = 0;
        for (int at = raw.indexOf('%'); at >= 0; at = raw.indexOf('%', at + 1)) {
            char escaped = escapeAt(raw, at);
            if (escaped < 0x80 && (Character.isLetterOrDigit(escaped) || "-._~".indexOf(escaped) >= 0)) {
                decoded.append(raw, copied, at).append(escaped);
                copied = at + ESCAPE_LENGTH;
            }
        }
        return decoded.append(raw, copied, raw.length()).toString();
    }

    private static char escapeAt(String raw, int at) {
        if (at + ESCAPE_LENGTH > raw.length()
                || Character.digit(raw.charAt(at + 1), 16) < 0
                || Character.digit(raw.charAt(at + 2), 16) < 0) {
            throw new IllegalArgumentException(
                    "a '%' in the path must be followed by two hexadecimal digits; write the sign itself as '%25'");
        }
        return (char) Integer.parseInt(raw, at + 1, at + ESCAPE_LENGTH, 16);
    }
}
