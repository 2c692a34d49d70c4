package io.redtier.runtime.objects;

import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;

/** Prints all that a caller can observe of the values of {@link Values}, independently of the product's own comparison. */
final class Canonical {
    private Canonical() {}

    @SuppressWarnings({"ReferenceEquality", "JavaUtilDate"})
    static String of(Object value) {
        if (value instanceof Values.Price price) {
            Object reason = price instanceof Values.Reduced reduced ? reduced.reason : "none";
            return price.getClass() + " " + price.cents + " " + price.blocked + " "
                    + (reason == price ? "itself" : of(reason));
        }
        if (value instanceof Values.Box<?> box) {
            return "box " + of(box.content());
        }
        if (value instanceof Optional<?> optional) {
            return "optional " + of(optional.orElse(null));
        }
        if (value instanceof Object[] array) {
            return "array " + of(Arrays.asList(array));
        }
        if (value instanceof Collection<?> all) {
            String kind = all instanceof SortedSet<?> sorted
                    ? "sorted " + sorted.comparator().getClass()
                    : "list " + (all instanceof List);
            return kind + all.stream().map(Canonical::of).toList();
        }
        if (value instanceof Map<?, ?> map) {
            return "map " + of(List.copyOf(map.keySet()))
                    + of(Arrays.asList(map.values().toArray()));
        }
        return value == null ? "null" : value.getClass() + " " + (value instanceof Date date ? date.getTime() : value);
    }
}
