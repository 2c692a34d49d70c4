package io.redtier.runtime.method;

import io.redtier.runtime.protocol.Sha256;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes what identifies a call as a key, the same in all processes, and different for different things. Pure. */
public final class KeyText {
    private static final String EMPTY = "\"\"";
    /** Only keys of several parts begin with it. */
    private static final String SEVERAL = "(";

    private static final int LONGEST = 1024;
    private static final int HEAD = 900;
    /** Sorts natural numbers by their value, as a TreeSet and mostly a HashSet iterate over them. */
    private static final Comparator<String> SHORTEST_FIRST =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    private KeyText() {}

    /**
     * Several things that are one key.
     *
     * @param text as {@link #of} gives it
     */
    public record Several(String text) {
        @Override
        public String toString() {
            return text;
        }
    }

    /** The parameters of a method, none or several; one alone is the key itself. */
    public static Several several(Object... parameters) {
        return new Several(parts(Arrays.stream(parameters), false));
    }

    /**
     * A key in a form that every one may have: neither empty nor long.
     *
     * @throws IllegalArgumentException if another process may have another text for the same thing
     */
    public static String of(Object key) {
        return bounded(plain(key, false));
    }

    /** As {@link #of}, and the same for equal sets whatever their order of iteration. */
    public static String ofSortedSets(Object key) {
        return bounded(plain(key, true));
    }

    private static String bounded(String text) {
        if (text.isEmpty()) {
            return EMPTY;
        }
        return text.length() <= LONGEST ? text : text.substring(0, HEAD) + '#' + Sha256.hex(text);
    }

    private static String parts(Stream<?> parts, boolean sortSets) {
        return joined(parts.map(part -> plain(part, sortSets)));
    }

    private static String joined(Stream<String> parts) {
        return parts
                // Who chooses a text must not end its part.
                .map(text -> text.replace("\\", "\\\\").replace(",", "\\,").replace(")", "\\)"))
                .collect(Collectors.joining(",", SEVERAL, ")"));
    }

    /** Returns whether the {@code toString} of a key is the same in every process. */
    public static boolean isScalar(Object key) {
        return key instanceof String
                || key instanceof Number
                || key instanceof Boolean
                || key instanceof Character
                || key instanceof Enum<?>
                || key instanceof UUID
                || key != null && key.getClass().getPackageName().equals("java.time");
    }

    private static String plain(Object key, boolean sortSets) {
        if (key == null) {
            return "null";
        }
        if (key instanceof CharSequence text) {
            return text.toString().startsWith(SEVERAL) ? "\\" + text : text.toString();
        }
        if (key instanceof Several several) {
            return several.text();
        }
        if (key instanceof Record record) {
            return parts(
                    Arrays.stream(record.getClass().getRecordComponents()).map(part -> value(part, record)), sortSets);
        }
        if (sortSets && key instanceof Set<?> set) {
            return joined(set.stream().map(part -> plain(part, true)).sorted(SHORTEST_FIRST));
        }
        if (key instanceof Collection<?> all) {
            return parts(all.stream(), sortSets);
        }
        if (isScalar(key)) {
            return key.toString();
        }
        throw new IllegalArgumentException(
                "a " + key.getClass().getName() + " cannot be used as a key across processes; use an"
                        + " identifying property, such as key = \"#product.id\"");
    }

    private static Object value(RecordComponent part, Record record) {
        try {
            part.getAccessor().setAccessible(true);
            return part.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    "cannot read a key from " + record.getClass().getName(), e);
        }
    }
}
