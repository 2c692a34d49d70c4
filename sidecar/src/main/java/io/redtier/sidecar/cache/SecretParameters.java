package io.redtier.sidecar.cache;

import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The query parameters that limits declare as secret key parts. Their values must not appear in Redis keys. Immutable.
 *
 * @param names in lower case
 */
record SecretParameters(Set<String> names) {

    static final SecretParameters NONE = new SecretParameters(Set.of());

    private static final Pattern SEPARATOR = Pattern.compile("[&;]");

    static SecretParameters of(Collection<LimitEntry> limits) {
        return new SecretParameters(limits.stream()
                .flatMap(limit -> limit.key().stream())
                .filter(part -> part.secret() && part.from() == KeyPart.Source.Query)
                .map(part -> part.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.toUnmodifiableSet()));
    }

    /** Returns whether a query, which may be null, has one of the parameters. */
    boolean occurIn(String query) {
        return query != null
                && !names.isEmpty()
                && SEPARATOR.splitAsStream(query).anyMatch(this::isSecret);
    }

    private boolean isSecret(String parameter) {
        try {
            String name = URLDecoder.decode(parameter.split("=", 2)[0], StandardCharsets.UTF_8);
            return names.contains(name.toLowerCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            // Apps differ in how they read a malformed name.
            return true;
        }
    }
}
