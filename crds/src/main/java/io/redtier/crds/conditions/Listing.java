package io.redtier.crds.conditions;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Bounds a list in a message: the first items in their given order, then "and 4 more". Do not use it for approvals,
 * because a message must offer every choice. Pure.
 */
public final class Listing {

    private static final int MAX_ITEMS = 10;

    private Listing() {}

    /** Joins names with commas. */
    public static String names(Collection<String> all) {
        return names(all, MAX_ITEMS);
    }

    public static String names(Collection<String> all, int max) {
        return all.stream().limit(max).collect(Collectors.joining(", "))
                + (all.size() > max ? " " + rest(all, max) : "");
    }

    public static Collector<String, ?, String> names() {
        return Collectors.collectingAndThen(Collectors.<String>toList(), Listing::names);
    }

    /** Joins clauses with semicolons. */
    public static String clauses(Collection<String> all) {
        return String.join("; ", first(all));
    }

    public static Collector<String, ?, String> clauses() {
        return Collectors.collectingAndThen(Collectors.<String>toList(), Listing::clauses);
    }

    /** Returns the first items, followed by an item that counts the others. */
    public static List<String> first(Collection<String> all) {
        return first(all, MAX_ITEMS);
    }

    public static List<String> first(Collection<String> all, int max) {
        return all.size() <= max
                ? List.copyOf(all)
                : Stream.concat(all.stream().limit(max), Stream.of(rest(all, max)))
                        .toList();
    }

    private static String rest(Collection<String> all, int max) {
        return "and " + (all.size() - max) + " more";
    }
}
