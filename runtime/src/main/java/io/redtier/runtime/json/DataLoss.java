package io.redtier.runtime.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializer;
import com.fasterxml.jackson.databind.ser.PropertyWriter;
import io.redtier.runtime.reflect.InstanceFields;
import io.redtier.runtime.reflect.LazyLoading;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/**
 * Finds data of a value that is missing from the copy which a consumer reads. Conversions that keep the data, such as a
 * {@code Long} to an {@code Integer} or a record to a map, are not losses. Not thread-safe.
 */
final class DataLoss {
    private static final String ELEMENT = "[]";
    private static final String CHANGES =
            " changes; declare it with its exact type, or configure the ObjectMapper for it";
    private static final String NOT_RESTORED =
            " is not written or not read back; make it a property with a getter and a"
                    + " setter or constructor parameter, or mark it transient or @JsonIgnore";
    private static final String DECLARE_SUBCLASS =
            "; declare the subclass, or add @JsonTypeInfo and @JsonSubTypes to the declared type";
    private static final String IN_CONTAINER =
            " is not written, because its class is a collection or map; use a record that"
                    + " holds both the collection and this field, or mark the field transient";
    private static final ObjectReader EXACT =
            new ObjectMapper().readerFor(Object.class).with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private final ObjectMapper json;
    /** Whether another mapper has written the JSON, which may have other property names. */
    private final boolean renamed;
    /** The objects that are being compared, to end cycles. */
    private final Set<Object> ancestors = Collections.newSetFromMap(new IdentityHashMap<>());

    private DataLoss(ObjectMapper json, boolean renamed) {
        this.json = json;
        this.renamed = renamed;
    }

    /** Returns the path of the first loss, such as {@code .lines[].price}, followed by the problem and its remedy. */
    static Optional<String> find(ObjectMapper json, Object original, Object copy, boolean renamed) throws IOException {
        return Optional.ofNullable(new DataLoss(json, renamed).compare(original, copy));
    }

    /** As {@link #find}, if the loss is that of a subclass. */
    static Optional<String> findSubclass(ObjectMapper json, Object original, Object copy) throws IOException {
        return find(json, original, copy, false).filter(loss -> loss.endsWith(DECLARE_SUBCLASS));
    }

    /** Returns JSON as maps, lists and scalars, with all digits. */
    static Object parse(byte[] json) throws IOException {
        return json.length == 0 ? null : EXACT.readValue(json);
    }

    @SuppressWarnings("ReferenceEquality")
    private String compare(Object wrappedOriginal, Object wrappedCopy) throws IOException {
        Object original = unwrap(wrappedOriginal);
        Object copy = unwrap(wrappedCopy);
        if (original == copy) {
            return null;
        }
        if (original == null || copy == null) {
            return isEmpty(original) && isEmpty(copy) ? null : CHANGES;
        }
        for (Field field : DataFields.ofContainer(json, original)) {
            Object value = InstanceFields.read(field, original);
            if (!isDefault(value)
                    && !(field.getDeclaringClass().isInstance(copy)
                            && Objects.deepEquals(value, InstanceFields.read(field, copy)))) {
                return "." + field.getName() + IN_CONTAINER;
            }
        }
        if (original instanceof Map<?, ?> map) {
            return copy instanceof Map<?, ?> other ? maps(map, other) : CHANGES;
        }
        if (original instanceof byte[] || original instanceof char[] || !isSequence(original)) {
            return single(original, copy);
        }
        if (!isSequence(copy)) {
            return CHANGES;
        }
        String loss = sequences(elements(original), elements(copy));
        return loss != null && original instanceof Set<?> set && (set.equals(copy) || inAnyOrder(set, elements(copy)))
                ? null
                : loss;
    }

    /** A HashSet of elements without a hashCode method has another order in each copy. */
    private boolean inAnyOrder(Set<?> original, Collection<?> copy) throws IOException {
        List<Object> unmatched = new ArrayList<>(copy);
        for (Object element : original) {
            int index = 0;
            while (index < unmatched.size() && compare(element, unmatched.get(index)) != null) {
                index++;
            }
            if (index == unmatched.size()) {
                return false;
            }
            unmatched.remove(index);
        }
        return unmatched.isEmpty();
    }

    private String single(Object original, Object copy) throws IOException {
        Class<?> type = original.getClass();
        if (InstanceFields.isJdk(type) || original instanceof Enum<?>) {
            return ScalarValues.haveSameData(json, original, copy) ? null : CHANGES;
        }
        if (!ancestors.add(original)) {
            return null;
        }
        try {
            if (InstanceFields.isJdk(copy.getClass())) {
                return copy instanceof Map<?, ?> properties ? properties(original, properties) : null;
            }
            if (!copy.getClass().isInstance(original) && original.equals(copy)) {
                return null;
            }
            if (type == copy.getClass() || type.isAnonymousClass() && type.getSuperclass() == copy.getClass()) {
                String loss = fields(original, copy);
                // A class with its own serializer may have fields that only cache something.
                return loss != null && beanSerializer(original) == null && original.equals(copy) ? null : loss;
            }
            // The fields of a generated proxy are not its data.
            return type.getName().contains("$$")
                    ? null
                    : " is a " + type.getName() + " but is read as a "
                            + copy.getClass().getName() + DECLARE_SUBCLASS;
        } finally {
            ancestors.remove(original);
        }
    }

    private String fields(Object original, Object copy) throws IOException {
        for (Field field : InstanceFields.of(original.getClass())) {
            if (!DataFields.holdsData(field)) {
                continue;
            }
            Object value = InstanceFields.read(field, original);
            Object restored = field.getDeclaringClass().isInstance(copy) ? InstanceFields.read(field, copy) : null;
            String loss = compare(value, restored);
            if (loss != null && !DataFields.isIgnored(json, field, original.getClass())) {
                return "." + field.getName() + (loss.equals(CHANGES) && isDefault(restored) ? NOT_RESTORED : loss);
            }
        }
        return null;
    }

    /** Compares an object with the JSON object that it became. What a custom serializer writes is trusted. */
    private String properties(Object original, Map<?, ?> copy) throws IOException {
        BeanSerializer serializer = beanSerializer(original);
        if (serializer == null) {
            return null;
        }
        List<Object> written = new ArrayList<>();
        boolean computes = false;
        for (Iterator<PropertyWriter> all = serializer.properties(); all.hasNext(); ) {
            if (!(all.next() instanceof BeanPropertyWriter property) || !isPlain(property)) {
                return null;
            }
            Object value = read(property.getMember(), original);
            boolean stored = isInAField(value, original);
            computes |= !stored;
            written.add(value);
            String name = renamed ? DataFields.renamed(property.getName(), copy.keySet()) : property.getName();
            Object restored = name == null ? value : copy.get(name);
            String loss = !stored || restored == null && isDefault(value) ? null : compare(value, restored);
            if (loss != null) {
                return "." + property.getName() + (restored == null ? NOT_RESTORED : loss);
            }
        }
        // A computed property may carry the data of a field that is not written.
        return computes ? null : unwrittenField(original, written);
    }

    private BeanSerializer beanSerializer(Object value) throws IOException {
        return json.getSerializerProviderInstance().findValueSerializer(value.getClass()) instanceof BeanSerializer bean
                ? bean
                : null;
    }

    private String unwrittenField(Object original, List<Object> written) {
        for (Field field : InstanceFields.of(original.getClass())) {
            Object value = DataFields.holdsData(field) ? InstanceFields.read(field, original) : null;
            if (!isDefault(value)
                    && !written.contains(value)
                    && !DataFields.isIgnored(json, field, original.getClass())) {
                return "." + field.getName() + NOT_RESTORED;
            }
        }
        return null;
    }

    private boolean isPlain(BeanPropertyWriter property) {
        AnnotatedMember member = property.getMember();
        var annotations = json.getSerializationConfig().getAnnotationIntrospector();
        return !property.isUnwrapping()
                && !property.isVirtual()
                && member != null
                && !Boolean.TRUE.equals(annotations.hasAnyGetter(member))
                && annotations.findSerializer(member) == null
                && !member.hasAnnotation(JsonFormat.class);
    }

    private static Object read(AnnotatedMember member, Object owner) {
        member.fixAccess(true);
        return member.getValue(owner);
    }

    private static boolean isInAField(Object value, Object owner) {
        return InstanceFields.of(owner.getClass()).stream()
                .anyMatch(field ->
                        DataFields.holdsData(field) && Objects.equals(value, InstanceFields.read(field, owner)));
    }

    private String maps(Map<?, ?> original, Map<?, ?> copy) throws IOException {
        Iterator<? extends Map.Entry<?, ?>> inOrder = copy.entrySet().iterator();
        for (Map.Entry<?, ?> entry : original.entrySet()) {
            Map.Entry<?, ?> other = inOrder.hasNext() ? inOrder.next() : null;
            boolean paired = other != null
                    && (String.valueOf(entry.getKey()).equals(other.getKey())
                            || compare(entry.getKey(), other.getKey()) == null);
            String loss = compare(entry.getValue(), paired ? other.getValue() : valueOf(copy, entry.getKey()));
            if (loss != null) {
                return ELEMENT + loss;
            }
        }
        return null;
    }

    private static Object valueOf(Map<?, ?> map, Object key) {
        try {
            return map.containsKey(key) ? map.get(key) : map.get(String.valueOf(key));
        } catch (ClassCastException | NullPointerException unsuitableKey) {
            return null;
        }
    }

    private String sequences(Collection<?> original, Collection<?> copy) throws IOException {
        if (original.size() != copy.size()) {
            return CHANGES;
        }
        Iterator<?> copies = copy.iterator();
        for (Object element : original) {
            String loss = compare(element, copies.next());
            if (loss != null) {
                return ELEMENT + loss;
            }
        }
        return null;
    }

    private static Object unwrap(Object value) throws IOException {
        if (value instanceof Optional<?> optional) {
            return unwrap(optional.orElse(null));
        }
        if (value instanceof AtomicReference<?> reference) {
            return unwrap(reference.get());
        }
        if (value == null) {
            return null;
        }
        if (value instanceof JsonNode || Jackson3Trees.isTree(value.getClass())) {
            return parse(value.toString().getBytes(StandardCharsets.UTF_8));
        }
        return LazyLoading.of(value.getClass())
                .map(hibernate -> hibernate.unproxied(value))
                .orElse(value);
    }

    private static boolean isEmpty(Object value) {
        return value == null
                || value instanceof Map<?, ?> map && map.isEmpty()
                || value instanceof Collection<?> all && all.isEmpty();
    }

    /** Returns whether a mapper may omit the value because it is what a reader assumes anyway. */
    private static boolean isDefault(Object value) {
        return isEmpty(value)
                || Boolean.FALSE.equals(value)
                || value instanceof String text && text.isEmpty()
                || value instanceof Number number && number.doubleValue() == 0;
    }

    private static boolean isSequence(Object value) {
        return value instanceof Collection<?> || value.getClass().isArray();
    }

    private static Collection<?> elements(Object sequence) {
        return sequence instanceof Collection<?> all
                ? all
                : IntStream.range(0, Array.getLength(sequence))
                        .mapToObj(i -> Array.get(sequence, i))
                        .toList();
    }
}
