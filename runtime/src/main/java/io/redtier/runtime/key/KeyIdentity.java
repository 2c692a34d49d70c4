package io.redtier.runtime.key;

import io.redtier.runtime.reflect.Constants;
import io.redtier.runtime.reflect.InstanceFields;
import io.redtier.runtime.reflect.LazyLoading;
import java.io.File;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.net.InetAddress;
import java.net.URI;
import java.net.URL;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.stream.Stream;

/** Writes a key as text that is the same for equal keys in every process, and different for all other keys. Pure. */
final class KeyIdentity {
    private static final int MAX_DEPTH = 32;
    /** Ends graphs that are shallow but refer to the same objects over and over. */
    private static final int MAX_PARTS = 1_000_000;
    /** JDK types whose {@code toString} has all that their {@code equals} compares. */
    private static final List<Class<?>> PRINTABLE = List.of(
            CharSequence.class,
            Number.class,
            Boolean.class,
            Character.class,
            UUID.class,
            Locale.class,
            Currency.class,
            URI.class,
            URL.class,
            File.class,
            Path.class,
            Charset.class,
            ZoneId.class,
            BitSet.class,
            OptionalInt.class,
            OptionalLong.class,
            OptionalDouble.class);

    private int parts;

    private KeyIdentity() {}

    static String of(Object key) throws UnstableKeyException {
        return new KeyIdentity().text(key, 0);
    }

    private String text(Object key, int depth) throws UnstableKeyException {
        if (key == null) {
            return "null";
        }
        if (key instanceof String text) {
            return tagged("", text);
        }
        if (depth > MAX_DEPTH || ++parts > MAX_PARTS) {
            throw new UnstableKeyException(key.getClass(), "contains itself, or is nested too deeply", true);
        }
        if (key instanceof Enum<?> constant) {
            return tagged(constant.getDeclaringClass().getName(), constant.name());
        }
        checkEqualsContents(key);
        String container = container(key, depth + 1);
        if (container != null) {
            return container;
        }
        return InstanceFields.isJdk(key.getClass())
                ? jdkValue(key)
                : object(
                        LazyLoading.of(key.getClass())
                                .map(lazy -> lazy.unproxied(key))
                                .orElse(key),
                        depth + 1);
    }

    /** Returns null if the key is no container. Implementations do not count, as in {@code equals}. */
    private String container(Object key, int depth) throws UnstableKeyException {
        if (key instanceof KeyParts several) {
            return joined("arguments", texts(Arrays.asList(several.parts()), depth).stream());
        }
        if (key instanceof Set<?> set) {
            return joined("set", texts(set, depth).stream().sorted());
        }
        if (key instanceof Collection<?> all) {
            return joined(key instanceof List ? "list" : key.getClass().getName(), texts(all, depth).stream());
        }
        if (key instanceof Map<?, ?> map) {
            return joined("map", texts(map.entrySet(), depth).stream().sorted());
        }
        if (key instanceof Map.Entry<?, ?> entry) {
            return joined("entry", Stream.of(text(entry.getKey(), depth), text(entry.getValue(), depth)));
        }
        if (key instanceof Optional<?> optional) {
            return tagged("optional", text(optional.orElse(null), depth));
        }
        if (!key.getClass().isArray()) {
            return null;
        }
        if (key instanceof Object[] array) {
            return joined("array", texts(Arrays.asList(array), depth).stream());
        }
        StringBuilder numbers = new StringBuilder();
        for (int i = 0; i < Array.getLength(key); i++) {
            numbers.append(Array.get(key, i)).append(',');
        }
        return tagged(key.getClass().getName(), numbers.toString());
    }

    private List<String> texts(Collection<?> elements, int depth) throws UnstableKeyException {
        List<String> texts = new ArrayList<>(elements.size());
        for (Object element : elements) {
            texts.add(text(element, depth));
        }
        return texts;
    }

    // Dates are what the application has chosen as its keys.
    @SuppressWarnings("JavaUtilDate")
    private static String jdkValue(Object key) throws UnstableKeyException {
        Class<?> type = key.getClass();
        if (key instanceof Date date) {
            return type.getName().equals("java.sql.Timestamp")
                    ? tagged("timestamp", ((Timestamp) key).toInstant().toString())
                    : tagged("date", Long.toString(date.getTime()));
        }
        if (key instanceof Calendar calendar) {
            return tagged(
                    type.getName(),
                    calendar.getTimeInMillis() + " " + calendar.getTimeZone().getID() + ' '
                            + calendar.getFirstDayOfWeek() + ' ' + calendar.getMinimalDaysInFirstWeek() + ' '
                            + calendar.isLenient());
        }
        if (key instanceof TimeZone zone) {
            return tagged("zone", zone.getID() + ' ' + zone.getRawOffset());
        }
        if (key instanceof Class<?> named) {
            return tagged("class", named.getName());
        }
        if (key instanceof InetAddress address) {
            return tagged("address", address.getHostAddress());
        }
        if (key instanceof Member
                || type.getPackageName().equals("java.time")
                || PRINTABLE.stream().anyMatch(printable -> printable.isInstance(key))) {
            return tagged(type.getName(), key.toString());
        }
        throw new UnstableKeyException(
                type, "has no identity that is the same in other instances of the application", false);
    }

    private String object(Object key, int depth) throws UnstableKeyException {
        Class<?> type = key.getClass();
        List<String> fields = new ArrayList<>();
        if (type.isRecord()) {
            for (Field field : InstanceFields.of(type)) {
                fields.add(tagged(field.getName(), text(component(field, key), depth)));
            }
        } else if (ValueObjects.hasEquals(type)) {
            return valueObject(key, depth);
        } else if (key instanceof CharSequence || key instanceof Number) {
            fields.add(key.toString());
        } else if (Constants.nameOf(key) != null) {
            fields.add(Constants.nameOf(key));
        } else {
            throw new UnstableKeyException(type, "does not implement equals", false);
        }
        return joined(type.getName(), fields.stream());
    }

    private String valueObject(Object key, int depth) throws UnstableKeyException {
        ValueObjects.Identity identity = ValueObjects.identify(key);
        List<String> fields = new ArrayList<>();
        for (Map.Entry<String, Object> field : identity.fields().entrySet()) {
            fields.add(tagged(field.getKey(), text(field.getValue(), depth)));
        }
        return joined(identity.type().getName(), fields.stream());
    }

    /** Rejects a custom collection whose {@code equals} compares more than its elements. */
    private static void checkEqualsContents(Object key) throws UnstableKeyException {
        if (!(key instanceof Collection || key instanceof Map)
                || InstanceFields.isJdk(key.getClass())
                || !ValueObjects.hasEquals(key.getClass())) {
            return;
        }
        Object plain = key instanceof Map<?, ?> map
                ? new HashMap<>(map)
                : key instanceof Set<?> set ? new HashSet<>(set) : new ArrayList<>((Collection<?>) key);
        // Hibernate's lists are equal only to themselves, and are commonly passed for their elements.
        if (!key.equals(plain) && !LazyLoading.isHibernate(key.getClass())) {
            throw new UnstableKeyException(
                    key.getClass(), "is a collection whose equals compares more than its elements", false);
        }
    }

    private static Object component(Field field, Object record) throws UnstableKeyException {
        try {
            return InstanceFields.read(field, record);
        } catch (IllegalArgumentException e) {
            throw new UnstableKeyException(record.getClass(), "cannot be read: " + e.getMessage(), false);
        }
    }

    private static String joined(String kind, Stream<String> elements) {
        StringBuilder all = new StringBuilder();
        elements.forEach(element -> all.append(element).append(','));
        return tagged(kind, all.toString());
    }

    /** The length keeps any text from being taken for structure. */
    private static String tagged(String kind, String text) {
        return kind + ':' + text.length() + ':' + text;
    }
}
