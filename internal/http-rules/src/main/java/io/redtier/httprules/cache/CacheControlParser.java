package io.redtier.httprules.cache;

import io.vertx.core.MultiMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Parses the directives of {@code Cache-Control} (RFC 9111, section 5.2). The first of two equal directives counts, and an
 * unreadable number is 0, so that the response is stale. A malformed header keeps every prohibition that it mentions.
 * Immutable.
 *
 * @param values    the arguments by name in lower case, without quotes; empty for a directive without an argument
 * @param targeted  whether the directives are only for caches like this one, so that {@code Expires} does not apply
 * @param malformed whether a part of the header is not a directive, so that the sender's intent is unknown
 */
public record CacheControlParser(Map<String, String> values, boolean targeted, boolean malformed) {
    private static final int MAX_DIRECTIVES = 64;
    /** Stands for an unlimited time: RFC 9111, section 1.2.2. */
    private static final long LONGEST_SECONDS = 1L << 31;

    private static final String TOKEN = "[!#$%&'*+.^_`|~0-9A-Za-z-]";
    private static final Pattern DIRECTIVE =
            Pattern.compile(TOKEN + "++(\\s*+=\\s*+(\"([^\"\\\\]++|\\\\.)*+\"|" + TOKEN + "*+))?");
    private static final List<String> PROHIBITIONS = List.of("no-store", "no-cache", "private");

    /** Returns the directives of a response that apply to this cache. */
    public static CacheControlParser ofResponse(MultiMap headers) {
        return TargetedDirectives.of(headers).orElseGet(() -> {
            CacheControlParser general = of(headers.getAll("Cache-Control"));
            boolean allows = general.has("max-age") || general.has("s-maxage") || general.has("public");
            return general.withProhibitionsOf(headers.getAll(TargetedDirectives.NAME))
                    .withProhibitionsOf(allows ? List.of() : headers.getAll("Pragma"));
        });
    }

    /** @param headers the values of {@code Cache-Control}, in the order of their headers */
    public static CacheControlParser of(List<String> headers) {
        Map<String, String> values = new HashMap<>();
        boolean malformed = false;
        for (String header : headers) {
            int from = 0;
            while (from < header.length() && values.size() < MAX_DIRECTIVES) {
                int end = end(header, from);
                String directive = header.substring(from, end).strip();
                malformed |=
                        !directive.isEmpty() && !DIRECTIVE.matcher(directive).matches();
                add(values, directive);
                from = end + 1;
            }
            malformed |= from < header.length();
        }
        return new CacheControlParser(Map.copyOf(values), false, malformed)
                .withProhibitionsOf(malformed ? headers : List.of());
    }

    /** Adds the prohibitions that occur anywhere in these header values. */
    private CacheControlParser withProhibitionsOf(List<String> headers) {
        if (headers.isEmpty()) {
            return this;
        }
        String text = String.join(",", headers).toLowerCase(Locale.ROOT);
        Map<String, String> all = new HashMap<>(values);
        PROHIBITIONS.stream().filter(text::contains).forEach(name -> all.putIfAbsent(name, ""));
        return new CacheControlParser(Map.copyOf(all), targeted, malformed);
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
