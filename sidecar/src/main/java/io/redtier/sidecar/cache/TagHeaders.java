package io.redtier.sidecar.cache;

import io.redtier.runtime.contract.TagNames;
import io.vertx.core.MultiMap;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads and removes the headers by which an app tags responses and invalidates tags. Stateless. */
final class TagHeaders {
    static final String INVALIDATE = "Cache-Tag-Invalidate";

    private static final String CACHE_TAG = "Cache-Tag";
    private static final String SURROGATE_KEY = "Surrogate-Key";
    /** Cache-Tag separates with commas, and Surrogate-Key with spaces. A tag contains neither. */
    private static final Pattern SEPARATORS = Pattern.compile("[, \t]+");

    private TagHeaders() {}

    /** Returns the tags of a response, valid or not, but at most one more than a stored response can have. */
    static Set<String> tags(MultiMap headers) {
        Set<String> tags = new LinkedHashSet<>();
        parse(headers.getAll(CACHE_TAG), tags, TagNames.MAX_PER_VALUE + 1);
        parse(headers.getAll(SURROGATE_KEY), tags, TagNames.MAX_PER_VALUE + 1);
        return tags;
    }

    /** Returns whether a response can be stored with its tags. */
    static boolean areValid(MultiMap headers) {
        Set<String> tags = tags(headers);
        return tags.size() <= TagNames.MAX_PER_VALUE
                && tags.stream().allMatch(tag -> TagNames.problem(tag).isEmpty());
    }

    /** Removes the invalidation header from a response, and returns up to {@code max} of its tags, valid or not. */
    static Set<String> takeInvalidated(MultiMap headers, int max) {
        Set<String> tags = new LinkedHashSet<>();
        parse(headers.getAll(INVALIDATE), tags, max);
        headers.remove(INVALIDATE);
        return tags;
    }

    static boolean carriesTags(String header) {
        return CACHE_TAG.equalsIgnoreCase(header) || SURROGATE_KEY.equalsIgnoreCase(header);
    }

    static void removeTags(MultiMap headers) {
        headers.remove(CACHE_TAG).remove(SURROGATE_KEY);
    }

    /** Removes all these headers from a request, because an app may copy them to its response. */
    static void removeAll(MultiMap headers) {
        removeTags(headers);
        headers.remove(INVALIDATE);
    }

    /** Stops at {@code max} tags, because a large header of short tags would take far more memory as a set. */
    private static void parse(List<String> values, Set<String> tags, int max) {
        for (String value : values) {
            // The HTTP decoder gives one character for each byte.
            String text = new String(value.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
            SEPARATORS
                    .splitAsStream(text)
                    .filter(tag -> !tag.isEmpty())
                    .takeWhile(tag -> tags.size() < max)
                    .forEach(tags::add);
        }
    }
}
