package io.redtier.sidecar.cache;

import io.redtier.httprules.cache.NeutralHeaders;
import io.redtier.runtime.protocol.Sha256;
import io.redtier.sidecar.cache.ResponseCacheEntry.PathVersion;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Computes the cache key of a response. It holds all that a client can make an app answer differently with: the authority,
 * what proxies say of it, path and query as they were sent, and the headers by which responses vary. So nobody can have the
 * response to one request stored as that to another. Pure functions.
 */
public final class ResponseKeys {
    private static final int MAX_PLAIN_LENGTH = 300;
    private static final int RULE_DIGITS = 8;
    private static final List<CharSequence> PROXY_HEADERS =
            NeutralHeaders.IN_KEY.stream().map(HttpHeaders::createOptimized).toList();
    private static final CharSequence FORWARDED_NAME = HttpHeaders.createOptimized("Forwarded");
    /** Parts that tell clients apart, not responses. Some apps read everything else more loosely than it is meant. */
    private static final Pattern CLIENT = Pattern.compile("(?i)\\s*(for|by)=(\"[^\"\\\\]*\"|[^\\s\"=]+)\\s*");

    private static final Pattern PARTS = Pattern.compile("[;,]");

    private ResponseKeys() {}

    /**
     * The key without the values of the headers by which responses vary.
     *
     * @param prefix    see {@link #prefix}
     * @param authority of the request
     * @param path      as it was sent
     * @param query     as it was sent, or null
     */
    public static String base(String prefix, String authority, String path, String query, MultiMap headers) {
        String host = authority.toLowerCase(Locale.ROOT);
        String url = bounded(query == null ? prefix + host + path : prefix + host + path + '?' + query);
        String proxies = proxies(headers);
        return proxies.isEmpty() ? url : url + '#' + hash(proxies);
    }

    /**
     * Returns the prefix for the responses that are stored under a rule. Keys of versions before 1.0.0 begin with a host
     * in lower case, so no request can give them this prefix.
     */
    static String prefix(String rule) {
        return "R" + hash(rule).substring(0, RULE_DIGITS) + ':';
    }

    /** Returns a query for which {@link #base} hashes the whole URL. No request has it, because targets cannot contain '#'. */
    static String concealed(String query) {
        return query + '#';
    }

    /** The key of a response that varies by these headers. */
    public static String of(String base, List<String> vary, MultiMap headers) {
        if (vary.isEmpty()) {
            return base;
        }
        StringBuilder values = new StringBuilder();
        for (String name : vary) {
            // Values hold no line breaks.
            values.append(name).append('=').append(value(headers, name)).append('\n');
        }
        return base + "#v" + hash(values.toString());
    }

    /** The key of a {@link PathVersion}. It has no prefix, so that an invalidation reaches the responses of all rules. */
    static String ofPathVersion(String path) {
        return ofBoundedPath(bounded(path));
    }

    /** The key of a {@link PathVersion}, from the result of {@link #bounded}. */
    static String ofBoundedPath(String bounded) {
        return "#" + bounded;
    }

    private static String value(MultiMap headers, String name) {
        return headers.getAll(name).stream().map(String::strip).collect(Collectors.joining(","));
    }

    private static String proxies(MultiMap headers) {
        StringBuilder values = new StringBuilder();
        for (CharSequence name : PROXY_HEADERS) {
            if (headers.contains(name)) {
                headers.getAll(name)
                        .forEach(value ->
                                values.append(name).append('=').append(value).append('\n'));
            }
        }
        for (String value : headers.getAll(FORWARDED_NAME)) {
            // That it is there at all has some apps look at no other header.
            values.append(FORWARDED_NAME).append('\n');
            PARTS.splitAsStream(value)
                    .filter(part -> !CLIENT.matcher(part).matches())
                    .forEach(part -> values.append(part).append('\n'));
        }
        return values.toString();
    }

    /** Returns the text, or its hash if the text is too long or has characters that a key must not have. */
    static String bounded(String text) {
        return text.length() <= MAX_PLAIN_LENGTH && isPlain(text) ? text : "#" + hash(text);
    }

    /** Whether it needs no hash to be a key that tells itself apart from what is put behind it. */
    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < '!' || c > '~' || c == '#' || c == '{' || c == '}' || c == '\\') {
                return false;
            }
        }
        return true;
    }

    private static String hash(String text) {
        return Sha256.hex(text, 16);
    }
}
