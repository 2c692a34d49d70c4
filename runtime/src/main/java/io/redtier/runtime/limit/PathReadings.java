package io.redtier.runtime.limit;

import io.redtier.runtime.protocol.PercentEncoding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Lists the ways in which common servers and routers divide a path into segments. They disagree about encoded slashes,
 * backslashes, {@code ;parameters}, dot segments and empty segments. Express, for example, passes {@code team%2Fshop},
 * {@code ..} and {@code ;x} to a handler as the value of one parameter. Pure functions.
 */
final class PathReadings {
    /** Bounds the work for one request, because a path can have dozens of readings. */
    private static final int MAX_SEPARATORS = 256;

    private static final Pattern ESCAPE = Pattern.compile("%[0-9A-Fa-f]{2}");

    private PathReadings() {}

    /** Returns whether routers may disagree about the segments of a path. Allocates nothing. */
    static boolean isAmbiguous(String raw) {
        char previous = 0;
        for (int i = 0; i < raw.length(); i++) {
            char c = raw.charAt(i);
            if (c == ';'
                    || c == '\\'
                    || (previous == '/' && (c == '/' || c == '.'))
                    || (c == '%' && (isSeparator(raw, i) || isAt(raw, i, "%2e") || isAt(raw, i, "%3b")))) {
                return true;
            }
            previous = c;
        }
        return false;
    }

    /** Returns whether a path has too many segments for {@link #of}. */
    static boolean isTooLong(String raw) {
        int separators = 0;
        for (int i = 0; i < raw.length(); i++) {
            if (isSeparator(raw, i)) {
                separators++;
            }
        }
        return separators > MAX_SEPARATORS;
    }

    private static boolean isSeparator(String raw, int index) {
        char c = raw.charAt(index);
        return c == '/' || c == '\\' || (c == '%' && (isAt(raw, index, "%2f") || isAt(raw, index, "%5c")));
    }

    private static boolean isAt(String raw, int index, String escape) {
        return raw.regionMatches(true, index, escape, 0, escape.length());
    }

    /** Returns the distinct readings of a path, each as decoded segments in lower case. */
    static Set<List<String>> of(String raw) {
        return read(raw.toLowerCase(Locale.ROOT), segment -> decode(segment).toLowerCase(Locale.ROOT));
    }

    /** Returns the same readings in the case that the client sent. */
    static Set<List<String>> keepingCase(String raw) {
        return read(
                ESCAPE.matcher(raw).replaceAll(escape -> escape.group().toLowerCase(Locale.ROOT)),
                PathReadings::decode);
    }

    private static Set<List<String>> read(String raw, UnaryOperator<String> decode) {
        Set<List<String>> divided = new LinkedHashSet<>();
        for (String path : withSlashes(raw)) {
            List<String> segments = segments(path);
            divided.add(segments);
            divided.add(map(segments, segment -> before(segment, ";")));
            divided.add(map(segments, segment -> before(before(segment, ";"), "%3b")));
            // For Fastify before version 5, a semicolon starts the query.
            divided.add(segments(before(path, ";")));
        }
        Set<List<String>> resolved = new LinkedHashSet<>();
        for (List<String> segments : divided) {
            for (List<String> merged : List.of(segments, withoutEmpty(segments))) {
                resolved.add(merged);
                resolved.add(withoutDots(merged, false));
                resolved.add(withoutDots(merged, true));
            }
        }
        Map<String, String> decoded = new HashMap<>();
        Set<List<String>> readings = new LinkedHashSet<>();
        for (List<String> segments : resolved) {
            List<String> reading = map(segments, segment -> decoded.computeIfAbsent(segment, decode));
            readings.add(reading);
            readings.add(withoutEmpty(reading));
        }
        return readings;
    }

    private static Set<String> withSlashes(String path) {
        String backslashes = path.replace('\\', '/');
        return new LinkedHashSet<>(List.of(
                path,
                backslashes,
                path.replace("%2f", "/"),
                backslashes.replace("%2f", "/").replace("%5c", "/")));
    }

    /** Keeps empty segments, which some routers accept as a parameter, except at the end. */
    private static List<String> segments(String path) {
        return List.of(path.substring(path.startsWith("/") ? 1 : 0).split("/"));
    }

    private static String before(String text, String mark) {
        int index = text.indexOf(mark);
        return index < 0 ? text : text.substring(0, index);
    }

    private static List<String> withoutEmpty(List<String> segments) {
        return segments.contains("")
                ? segments.stream().filter(segment -> !segment.isEmpty()).toList()
                : segments;
    }

    private static List<String> withoutDots(List<String> segments, boolean alsoEncoded) {
        List<String> kept = new ArrayList<>(segments.size());
        for (String segment : segments) {
            String text = alsoEncoded && segment.length() <= "%2e%2e".length() ? segment.replace("%2e", ".") : segment;
            if (!text.equals(".") && !text.equals("..")) {
                kept.add(segment);
            } else if (text.equals("..") && !kept.isEmpty()) {
                kept.remove(kept.size() - 1);
            }
        }
        return kept;
    }

    /** A slash within a segment stays encoded, so that a pattern can name it. A malformed segment stays as it is. */
    private static String decode(String segment) {
        if (segment.indexOf('%') < 0) {
            return segment;
        }
        try {
            return PercentEncoding.decode(segment.replace("%2f", "%252f"));
        } catch (IllegalArgumentException e) {
            return segment;
        }
    }

    private static List<String> map(List<String> segments, UnaryOperator<String> change) {
        return segments.stream().map(change).toList();
    }
}
