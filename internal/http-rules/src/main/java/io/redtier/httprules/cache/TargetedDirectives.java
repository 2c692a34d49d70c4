package io.redtier.httprules.cache;

import io.vertx.core.MultiMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.greenbytes.http.sfv.BooleanItem;
import org.greenbytes.http.sfv.Dictionary;
import org.greenbytes.http.sfv.IntegerItem;
import org.greenbytes.http.sfv.ListElement;
import org.greenbytes.http.sfv.ParseException;
import org.greenbytes.http.sfv.Parser;
import org.greenbytes.http.sfv.StringItem;

/**
 * Parses {@code CDN-Cache-Control}, which counts in place of {@code Cache-Control} and {@code Expires} (RFC 9213). Unlike
 * them it is a structured field: after one mistake, only its prohibitions apply. Pure functions.
 */
public final class TargetedDirectives {
    static final String NAME = "CDN-Cache-Control";
    private static final Set<String> NUMBERS =
            Set.of("max-age", "s-maxage", "stale-while-revalidate", "stale-if-error");

    private TargetedDirectives() {}

    /** Empty if there is none, or none that is valid. */
    public static Optional<CacheControlParser> of(MultiMap response) {
        List<String> lines = response.getAll(NAME);
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        Dictionary dictionary;
        try {
            dictionary = Parser.parseDictionary(String.join(",", lines));
        } catch (ParseException e) {
            return Optional.empty();
        }
        Map<String, String> values = new HashMap<>();
        for (Map.Entry<String, ListElement<?>> member : dictionary.get().entrySet()) {
            ListElement<?> value = member.getValue();
            if (NUMBERS.contains(member.getKey()) && !(value instanceof IntegerItem)) {
                return Optional.empty();
            }
            if (!(value instanceof BooleanItem flag) || flag.get()) {
                values.put(member.getKey(), text(value));
            }
        }
        return values.isEmpty()
                ? Optional.empty()
                : Optional.of(new CacheControlParser(Map.copyOf(values), true, false));
    }

    private static String text(ListElement<?> value) {
        return value instanceof IntegerItem || value instanceof StringItem ? String.valueOf(value.get()) : "";
    }
}
