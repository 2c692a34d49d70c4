package io.redtier.runtime.json;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.util.Calendar;
import java.util.Date;
import java.util.Objects;

/** Compares enum constants and values of JDK classes with their copies by data, not by class. Pure functions. */
final class ScalarValues {
    private static final int NANOS_PER_MILLI = 1_000_000;

    private ScalarValues() {}

    /** Returns whether the original can be restored from the copy. Neither may be null. */
    static boolean haveSameData(ObjectMapper json, Object original, Object copy) {
        if (isSame(original, copy)) {
            return true;
        }
        if (original instanceof Number || original instanceof String || original instanceof Boolean) {
            return false;
        }
        if (original instanceof Throwable && copy instanceof Throwable) {
            return original.getClass() == copy.getClass();
        }
        Class<?> type = original instanceof Enum<?> constant ? constant.getDeclaringClass() : original.getClass();
        if (!original.getClass().isArray() && !overridesEquals(type)) {
            // Nothing shows what such a value holds.
            return true;
        }
        try {
            Object restored = json.readerFor(type)
                    .without(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                    .readValue(json.writeValueAsBytes(copy));
            return !type.isInstance(copy) && restored != null && isSame(original, restored);
        } catch (IOException notRestorable) {
            return false;
        }
    }

    @SuppressWarnings("JavaUtilDate") // Applications pass them.
    private static boolean isSame(Object original, Object copy) {
        if (original instanceof Date date && copy instanceof Date other) {
            return date.getTime() == other.getTime() && subMillis(date) == subMillis(other);
        }
        if (original instanceof Calendar calendar && copy instanceof Calendar other) {
            return calendar.getTimeInMillis() == other.getTimeInMillis()
                    && calendar.getTimeZone().hasSameRules(other.getTimeZone());
        }
        // The text comes first, because the equals method of URL resolves host names.
        if (original.toString().equals(copy.toString())) {
            return true;
        }
        return original instanceof Number && copy instanceof Number
                ? isSameNumber(original.toString(), copy.toString())
                : Objects.deepEquals(original, copy);
    }

    @SuppressWarnings("JavaUtilDate")
    private static int subMillis(Date date) {
        // By name first: the module java.sql is optional.
        return date.getClass().getName().equals("java.sql.Timestamp")
                ? ((Timestamp) date).getNanos() % NANOS_PER_MILLI
                : 0;
    }

    private static boolean isSameNumber(String original, String copy) {
        try {
            return new BigDecimal(original).compareTo(new BigDecimal(copy)) == 0;
        } catch (NumberFormatException notFinite) {
            return false;
        }
    }

    private static boolean overridesEquals(Class<?> type) {
        try {
            return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(type.getName() + " has no equals method", e);
        }
    }
}
