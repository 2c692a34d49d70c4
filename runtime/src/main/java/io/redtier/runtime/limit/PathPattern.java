package io.redtier.runtime.limit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * A pattern for paths. Between slashes, {@code {name}} stands for any one segment and {@code *} for any text within a
 * segment; {@code **} stands for any number of segments, none included. Empty segments are skipped on both sides, so
 * that {@code //api/users/} is no way around a limit on {@code /api/users}. Immutable.
 */
public final class PathPattern {
    private final Segment[] segments;
    private final boolean trailingSlash;

    private PathPattern(Segment[] segments, boolean trailingSlash) {
        this.trailingSlash = trailingSlash;
        this.segments = segments;
    }

    /** @param text such as {@code /api/products/*} */
    public static PathPattern of(String text) {
        return new PathPattern(split(text).stream().map(Segment::of).toArray(Segment[]::new), text.endsWith("/"));
    }

    /** In time of the product of both lengths at most, since clients choose the path. */
    public boolean matches(String path) {
        return matches(split(path));
    }

    /** As {@link #matches(String)}, of a path that {@link #split} has taken apart, for who compares it with many. */
    public boolean matches(List<String> parts) {
        int at = 0;
        int from = 0;
        int afterAnyDepth = -1;
        int skippedTo = 0;
        while (from < parts.size()) {
            if (at < segments.length && segments[at].anyDepth) {
                afterAnyDepth = ++at;
                skippedTo = from;
            } else if (at < segments.length && segments[at].matches(parts.get(from))) {
                at++;
                from++;
            } else if (afterAnyDepth >= 0) {
                // The last ** takes one part more; an earlier one never needs to, for this one takes what it could.
                at = afterAnyDepth;
                from = ++skippedTo;
            } else {
                return false;
            }
        }
        while (at < segments.length && segments[at].anyDepth) {
            at++;
        }
        return at == segments.length;
    }

    /**
     * Returns whether one of a limit's patterns names a path: it matches the path, but not all paths of the same depth.
     *
     * @param root the prefix of all paths of the app; a pattern does not name a path by this prefix alone
     */
    public static boolean anyNames(List<String> patterns, String root, String path) {
        List<String> named = split(path.toLowerCase(Locale.ROOT));
        List<String> other = split(root.toLowerCase(Locale.ROOT));
        while (other.size() < named.size()) {
            // Only a wildcard matches an empty segment.
            other.add("");
        }
        return patterns.stream()
                .map(text -> of(text.toLowerCase(Locale.ROOT)))
                .anyMatch(pattern -> pattern.matches(named) && !pattern.matches(other));
    }

    /** Returns whether a router that distinguishes {@code /a} from {@code /a/} accepts the end of a path. */
    boolean matchesEnd(String path) {
        return (segments.length > 0 && segments[segments.length - 1].anyDepth)
                || (trailingSlash == path.endsWith("/") && !path.endsWith("//"));
    }

    /** The segments with which it begins that stand for themselves alone. */
    List<String> names() {
        return Arrays.stream(segments)
                .takeWhile(segment -> segment.texts.length == 1 && !segment.texts[0].startsWith("{"))
                .map(segment -> segment.texts[0])
                .toList();
    }

    /** One segment of a pattern, parsed once. */
    private static final class Segment {
        private final boolean anyDepth;
        /** The texts before, between and after the stars. */
        private final String[] texts;

        private Segment(boolean anyDepth, String[] texts) {
            this.anyDepth = anyDepth;
            this.texts = texts;
        }

        static Segment of(String text) {
            boolean variable = text.startsWith("{") && text.endsWith("}");
            return new Segment(text.equals("**"), (variable ? "*" : text).split("\\*", -1));
        }

        boolean matches(String part) {
            int last = texts.length - 1;
            if (last == 0) {
                return texts[0].equals(part);
            }
            int from = texts[0].length();
            int end = part.length() - texts[last].length();
            if (from > end || !part.startsWith(texts[0]) || !part.endsWith(texts[last])) {
                return false;
            }
            // Each text between stars is taken at the first place where it stands: a later one could help no text after
            // it.
            for (int i = 1; i < last; i++) {
                int at = part.indexOf(texts[i], from);
                from = at + texts[i].length();
                if (at < 0 || from > end) {
                    return false;
                }
            }
            return true;
        }
    }

    /** What is between the slashes of a path. */
    public static List<String> split(String path) {
        List<String> parts = new ArrayList<>();
        for (int from = 0; from < path.length(); ) {
            int slash = path.indexOf('/', from);
            int end = slash < 0 ? path.length() : slash;
            if (end > from) {
                parts.add(path.substring(from, end));
            }
            from = end + 1;
        }
        return parts;
    }
}
