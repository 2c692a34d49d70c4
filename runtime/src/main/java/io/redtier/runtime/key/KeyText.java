package io.redtier.runtime.key;

import io.redtier.runtime.key.KotlinValues.Accessors;
import io.redtier.runtime.protocol.Sha256;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the key of a call as text that is the same in all processes, and for equal sets in any order. The text names
 * cache entries, locks and counters in Redis, so it must not change. Pure.
 */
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
     * Returns the text of a cache key, which is neither empty nor long.
     *
     * @throws IllegalArgumentException if another process may have another text for an equal key
     */
    public static String of(Object key) {
        return bounded(plain(key, false));
    }

    /**
     * Returns the key of a lock or limit: as {@link #of}, but a Kotlin data class is written like a record, and a value
     * class like its value. Caches store these classes under a digest instead.
     */
    public static String ofCall(Object key) {
        return bounded(plain(key, true));
    }

    private static String bounded(String text) {
        if (text.isEmpty()) {
            return EMPTY;
        }
        return text.length() <= LONGEST ? text : text.substring(0, HEAD) + '#' + Sha256.hex(text);
    }

    private static String parts(Stream<?> parts, boolean readsKotlin) {
        return joined(parts.map(part -> plain(part, readsKotlin)));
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

    /** Returns false if {@link #of} rejects a key because of its class. Otherwise, only the parts of the key can be rejected. */
    public static boolean acceptsClassOf(Object key) {
        return key == null
                || key instanceof CharSequence
                || key instanceof Record
                || key instanceof Collection
                || isScalar(key);
    }

    private static String plain(Object key, boolean readsKotlin) {
        if (key == null) {
            return "null";
        }
        if (key instanceof CharSequence text) {
            return text.toString().startsWith(SEVERAL) ? "\\" + text : text.toString();
        }
        if (key instanceof Record record) {
            return parts(
                    Arrays.stream(record.getClass().getRecordComponents())
                            .map(part -> value(part.getAccessor(), record)),
                    readsKotlin);
        }
        if (key instanceof Set<?> set) {
            return joined(set.stream().map(part -> plain(part, readsKotlin)).sorted(SHORTEST_FIRST));
        }
        if (key instanceof Collection<?> all) {
            return parts(all.stream(), readsKotlin);
        }
        if (isScalar(key)) {
            return key.toString();
        }
        Optional<Accessors> kotlin = readsKotlin ? KotlinValues.accessors(key) : Optional.empty();
        if (kotlin.isPresent()) {
            List<Method> methods = kotlin.get().methods();
            // A value class has the same text boxed and unboxed, because the compiler chooses between the two.
            return kotlin.get().isValueClass()
                    ? plain(value(methods.get(0), key), readsKotlin)
                    : parts(methods.stream().map(method -> value(method, key)), readsKotlin);
        }
        throw new IllegalArgumentException(
                "a " + key.getClass().getName() + " cannot be used as a key across processes; use an"
                        + " identifying property, such as key = \"#product.id\"");
    }

    private static Object value(Method accessor, Object owner) {
        try {
            accessor.setAccessible(true);
            return accessor.invoke(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    "cannot read a key from " + owner.getClass().getName(), e);
        }
    }
}
