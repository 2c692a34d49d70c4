package io.redtier.runtime.protocol;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;

/** Decodes the parts of a URL other than its query. Pure. */
public final class PercentEncoding {
    private PercentEncoding() {}

    /**
     * Decodes UTF-8, and keeps a plus sign, which is a space only in forms.
     *
     * @throws IllegalArgumentException if a percent sign lacks its two hexadecimal digits
     */
    public static String decode(String encoded) {
        return URLDecoder.decode(encoded.replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
