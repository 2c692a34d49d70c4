package io.redtier.runtime.limit;

import io.redtier.runtime.RequestAttributes;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The path of a request, normalized for comparison with limits. Upper and lower case count together, so that another
 * spelling is no way around a limit.
 *
 * @param text       in lower case
 * @param segments   between the slashes
 * @param others     the segments as other routers read them; empty for an ordinary path
 * @param matchesAll whether the path is ambiguous and too long to list its readings, so that it meets every pattern
 */
record RequestPath(String text, List<String> segments, List<List<String>> others, boolean matchesAll) {
    static RequestPath of(RequestAttributes request) {
        String text = request.path().toLowerCase(Locale.ROOT);
        List<String> segments = PathPattern.split(text);
        String raw = request.rawPath();
        if (!PathReadings.isAmbiguous(raw)) {
            return new RequestPath(text, segments, List.of(), false);
        }
        if (PathReadings.isTooLong(raw)) {
            return new RequestPath(text, segments, List.of(), true);
        }
        Set<List<String>> others = PathReadings.of(raw);
        others.remove(segments);
        return new RequestPath(text, segments, List.copyOf(others), false);
    }

    /**
     * Returns whether every reading of a request's path matches one of the patterns. This includes the readings of routers
     * that distinguish case or a trailing slash, or do not decode, which may pass another spelling to another handler.
     */
    static boolean alwaysMatches(List<PathPattern> patterns, RequestAttributes request) {
        String raw = request.rawPath().isEmpty() ? request.path() : request.rawPath();
        if (firstMatch(patterns, PathPattern.split(request.path())) < 0
                || patterns.stream().noneMatch(pattern -> pattern.matchesEnd(raw) && pattern.matches(raw))) {
            return false;
        }
        return !PathReadings.isAmbiguous(raw)
                || (!PathReadings.isTooLong(raw)
                        && PathReadings.keepingCase(raw).stream()
                                .allMatch(reading -> firstMatch(patterns, reading) >= 0));
    }

    boolean isAmbiguous() {
        return matchesAll || !others.isEmpty();
    }

    /** Returns the index of a pattern that some reading matches, preferring the normalized path, or -1. */
    int firstMatch(List<PathPattern> patterns) {
        int index = firstMatch(patterns, segments);
        return index >= 0 || !isAmbiguous() ? index : firstMatches(patterns).nextSetBit(0);
    }

    /** Returns, for each reading, the index of the first pattern that the reading matches. */
    BitSet firstMatches(List<PathPattern> patterns) {
        BitSet indices = new BitSet();
        if (matchesAll) {
            indices.set(0, patterns.size());
        }
        for (int i = 0; i <= others.size(); i++) {
            int index = firstMatch(patterns, i < others.size() ? others.get(i) : segments);
            if (index >= 0) {
                indices.set(index);
            }
        }
        return indices;
    }

    private static int firstMatch(List<PathPattern> patterns, List<String> reading) {
        for (int i = 0; i < patterns.size(); i++) {
            if (patterns.get(i).matches(reading)) {
                return i;
            }
        }
        return -1;
    }
}
