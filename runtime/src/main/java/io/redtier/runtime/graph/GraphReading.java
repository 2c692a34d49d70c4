package io.redtier.runtime.graph;

import io.redtier.runtime.reflect.InstanceFields;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.marshalling.ObjectResolver;
import org.jboss.marshalling.UnmarshallingObjectInputFilter;

/** Bounds the reading of one entry, and finishes the objects that it yields. Not thread-safe. */
final class GraphReading implements ObjectResolver, UnmarshallingObjectInputFilter {
    /** Above what is written: wrappers and class descriptions count as levels here. */
    private static final int MAX_DEPTH = 3 * GraphInspection.MAX_DEPTH;
    /** A hash table has up to this many slots per byte of its contents. */
    private static final int SLOTS_PER_BYTE = 8;
    /** Sets that contain each other many times over take exponential time to hash. */
    private static final long MAX_NESTED_ELEMENTS = 10_000_000;

    private final long maxArrayLength;
    private final List<Object> hashed = new ArrayList<>();
    /** Null for signed entries. */
    private final IdentityHashMap<Object, Long> nestedElements;

    GraphReading(int bytes, boolean signed) {
        this.maxArrayLength = (long) SLOTS_PER_BYTE * bytes;
        this.nestedElements = signed ? null : new IdentityHashMap<>();
    }

    @Override
    public Status checkInput(FilterInfo info) {
        return info.getDepth() > MAX_DEPTH || info.getArrayLength() > maxArrayLength ? Status.REJECTED : Status.ALLOWED;
    }

    @Override
    public Object writeReplace(Object value) {
        return value;
    }

    @Override
    public Object readResolve(Object value) {
        if (value instanceof HashSet || value instanceof HashMap || value instanceof ConcurrentHashMap) {
            hashed.add(value);
        }
        if (nestedElements != null && value != null && InstanceFields.isJdk(value.getClass())) {
            if (value instanceof Collection<?> elements) {
                weigh(value, count(elements));
            } else if (value instanceof Map<?, ?> map) {
                weigh(value, count(map.keySet()) + count(map.values()));
            }
        }
        return Substitutes.restore(value);
    }

    private long count(Collection<?> elements) {
        weigh(elements, elements.size());
        long count = 0;
        for (Object element : elements) {
            count += 1 + nestedElements.getOrDefault(element, 0L);
        }
        return count;
    }

    private void weigh(Object container, long elements) {
        if (elements > MAX_NESTED_ELEMENTS) {
            throw new IllegalStateException("the entry has too many nested collection elements");
        }
        nestedElements.put(container, elements);
    }

    /** Rebuilds hash tables with a key that was inserted before its fields were read, as happens in cycles. */
    @SuppressWarnings("unchecked")
    void rehash() {
        for (Object table : hashed) {
            if (table instanceof HashSet<?> set && !findsAll(set)) {
                List<Object> elements = new ArrayList<>(set);
                set.clear();
                ((HashSet<Object>) set).addAll(elements);
            } else if (table instanceof Map<?, ?> map && !findsAll(map.keySet())) {
                List<Object> keys = new ArrayList<>(map.keySet());
                List<Object> values = new ArrayList<>(map.values());
                map.clear();
                for (int i = 0; i < keys.size(); i++) {
                    ((Map<Object, Object>) map).put(keys.get(i), values.get(i));
                }
            }
        }
    }

    private static boolean findsAll(Collection<?> keys) {
        for (Object key : keys) {
            if (!(key instanceof String) && !keys.contains(key)) {
                return false;
            }
        }
        return true;
    }
}
