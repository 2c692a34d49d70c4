package io.redtier.sample.product;

import java.util.ArrayList;
import java.util.List;

/** Decides which cached searches a change of a product invalidates, by means of cache tags. Pure functions. */
final class SearchTags {
    /** On each search by words, because a renamed product can enter or leave any of them. */
    static final String NAMES = "names";

    private SearchTags() {}

    /** Returns the cache tags of a search and its result. */
    static List<String> of(ProductQuery query, List<Long> found) {
        List<String> tags = new ArrayList<>();
        if (query.words() != null) {
            tags.add(NAMES);
        }
        if (query.tag() != null) {
            tags.add(label(query.tag()));
            found.forEach(id -> tags.add(product(id)));
        }
        return tags;
    }

    /** Returns the cache tags of the searches that a product may leave or enter when it gets these product tags. */
    static List<String> ofRetagged(long id, List<String> productTags) {
        List<String> tags = new ArrayList<>(List.of(product(id)));
        productTags.forEach(tag -> tags.add(label(tag)));
        return tags;
    }

    private static String product(long id) {
        return "product:" + id;
    }

    private static String label(String productTag) {
        return "tag:" + productTag;
    }
}
