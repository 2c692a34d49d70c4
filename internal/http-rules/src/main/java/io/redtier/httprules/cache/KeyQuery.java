package io.redtier.httprules.cache;

import io.redtier.runtime.document.HttpCaching;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides which part of a query belongs to the key of a response. Immutable.
 *
 * @param ignored the names that are left out; one that ends with {@code *} is a prefix
 * @param secrets the names that limits declare as secret key parts, in lower case. Their values must not appear in Redis keys
 */
public record KeyQuery(List<String> ignored, Set<String> secrets) {
    private static final Pattern SEPARATOR = Pattern.compile("[&;]");

    /** @param limits those of the workload */
    public static KeyQuery of(HttpCaching cache, Collection<LimitEntry> limits) {
        return new KeyQuery(
                cache.ignoreQueryParameters(),
                limits.stream()
                        .flatMap(limit -> limit.key().stream())
                        .filter(part -> part.secret() && part.from() == KeyPart.Source.Query)
                        .map(part -> part.name().toLowerCase(Locale.ROOT))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /** Returns a query, which may be null, without the ignored parameters; null if it has no others. */
    public String retained(String query) {
        if (query == null || ignored.isEmpty()) {
            return query;
        }
        List<String> kept = new ArrayList<>();
        for (String parameter : query.split("&", -1)) {
            if (!isIgnored(parameter)) {
                kept.add(parameter);
            }
        }
        return kept.isEmpty() ? null : String.join("&", kept);
    }

    /** Returns the names of the ignored parameters of a query, which may be null. */
    public List<String> ignoredIn(String query) {
        return query == null
                ? List.of()
                : List.of(query.split("&", -1)).stream()
                        .filter(this::isIgnored)
                        .map(KeyQuery::name)
                        .distinct()
                        .toList();
    }

    /** Some apps read the text after a semicolon as another parameter, so such a parameter stays. */
    private boolean isIgnored(String parameter) {
        for (String pattern : ignored) {
            if (matches(pattern, parameter)) {
                return parameter.indexOf(';') < 0 && (secrets.isEmpty() || !isSecret(parameter));
            }
        }
        return false;
    }

    private static boolean matches(String pattern, String parameter) {
        int length = pattern.length();
        return pattern.endsWith("*")
                ? parameter.regionMatches(0, pattern, 0, length - 1)
                : parameter.startsWith(pattern) && (parameter.length() == length || parameter.charAt(length) == '=');
    }

    /** Returns whether a query, which may be null, has a secret parameter. */
    public boolean hasSecret(String query) {
        return query != null
                && !secrets.isEmpty()
                && SEPARATOR.splitAsStream(query).anyMatch(this::isSecret);
    }

    private boolean isSecret(String parameter) {
        try {
            return secrets.contains(
                    URLDecoder.decode(name(parameter), StandardCharsets.UTF_8).toLowerCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            // Apps differ in how they read a malformed name.
            return true;
        }
    }

    private static String name(String parameter) {
        return parameter.split("=", 2)[0];
    }
}
