package io.redtier.manifests.read;

import java.util.Map;

/**
 * The lines of a value and of everything in it.
 *
 * @param line of the value's key, or of the value itself in a list
 * @param children by key or by index
 */
record Lines(int line, Map<String, Lines> children) {

    /**
     * Returns the line of the field that a text starts with, or of its closest parent in the file. Keys may contain dots,
     * and may be written as {@code caches.products} or {@code caches[products]}.
     */
    int find(String text) {
        int start = text.startsWith(".") || text.startsWith("[") ? 1 : 0;
        String longest = null;
        for (String key : children.keySet()) {
            if (text.startsWith(key, start)
                    && isBoundary(text, start + key.length())
                    && (longest == null || key.length() > longest.length())) {
                longest = key;
            }
        }
        if (longest == null) {
            return line;
        }
        int end = start + longest.length();
        return children.get(longest).find(text.substring(text.startsWith("]", end) ? end + 1 : end));
    }

    private static boolean isBoundary(String text, int index) {
        return index == text.length() || ".[]:, ".indexOf(text.charAt(index)) >= 0;
    }
}
