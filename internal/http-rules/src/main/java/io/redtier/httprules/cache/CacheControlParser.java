package io.redtier.httprules.cache;

import io.vertx.core.MultiMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Parses the directives of {@code Cache-Control} (RFC 9111, section 5.2). Of a directive that is there twice the first counts;
 * what can't be read is left out, and a number that can't be read is 0, so that the response is stale. Immutable.
 *
 * @param values   arguments by name in lower case, without quotes; empty where there is none
 * @param targeted whether they are for caches like this one alone, so that {@code Expires} does not count beside them
 */
public record CacheControlParser(Map<String, String> values, boolean targeted) {
    private static final int MAX_DIRECTIVES = 64;
    /** As long as for ever: RFC 9111, section 1.2.2. */
    private static final long LONGEST_SECONDS = 1L << 31;

    /** Those of a response that are for this cache. */
    public static CacheControlParser ofResponse(MultiMap headers) {
        return TargetedDirectives.of(headers).orElseGet(() -> of(headers.getAll("Cache-Control")));
    }

    /** @param headers the values of {@code Cache-Control}, in the order of their headers */
    public static CacheControlParser of(List<String> headers) {
        Map<String, String> values = new HashMap<>();
        for (String header : headers) {
            for (int from = 0; from < header.length() && values.size() < MAX_DIRECTIVES; ) {
                int end = end(header, from);
                add(values, header.substring(from, end));
                from = end + 1;
            }
        }
        return new CacheControlParser(Map.copyOf(values), false);
    }

    /** Where a directive ends: at a comma that stands in no quotes. */
    private static int end(String header, int from) {
        boolean quoted = false;
        for (int i = from; i < header.length(); i++) {
            char c = header.charAt(i);
            if (quoted && c == '\\') {
                i++;
            } else if (c == '"') {
                quoted = !quoted;
            } else if (c == ',' && !quoted) {
                return i;
            }
        }
        return header.length();
    }

    private static void add(Map<String, String> values, String directive) {
        int equals = directive.indexOf('=');
        String name = (equals < 0 ? directive : directive.substring(0, equals)).strip();
        if (!name.isEmpty()) {
            String value = equals < 0 ? "" : directive.substring(equals + 1).strip();
            boolean quoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
            values.putIfAbsent(name.toLowerCase(Locale.ROOT), quoted ? value.substring(1, value.length() - 1) : value);
        }
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** The argument in ms; {@code otherwise} without the directive. */
    public long millis(String name, long otherwise) {
        String value = values.get(name);
        return value == null ? otherwise : seconds(value) * 1000;
    }

    /** Returns a number of seconds, at most 2^31, or 0 if the text does not consist of digits. */
    public static long seconds(String text) {
        if (text.isEmpty() || !text.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return 0;
        }
        long seconds = 0;
        for (int i = 0; i < text.length(); i++) {
            seconds = Math.min(LONGEST_SECONDS, seconds * 10 + (text.charAt(i) - '0'));
        }
        return seconds;
    }
}
