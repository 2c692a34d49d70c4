package io.redtier.crds.values;

import io.fabric8.kubernetes.api.model.Quantity;
import io.redtier.crds.Durations;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What values of a spec have to be. Pure. */
final class Values {

    private static final Pattern PART = Pattern.compile("([0-9]{1,5})(d|h|ms|m|s)");
    private static final Map<String, Duration> UNITS = Map.of(
            "d", Duration.ofDays(1),
            "h", Duration.ofHours(1),
            "m", Duration.ofMinutes(1),
            "s", Duration.ofSeconds(1),
            "ms", Duration.ofMillis(1));

    private Values() {}

    static Predicate<Object> matches(String pattern) {
        Pattern form = Pattern.compile(pattern);
        return value -> form.matcher(String.valueOf(value)).find();
    }

    static Predicate<Object> amount(Predicate<BigDecimal> condition) {
        return value -> {
            try {
                return condition.test(Quantity.getAmountInBytes(new Quantity(String.valueOf(value))));
            } catch (IllegalArgumentException e) {
                return false;
            }
        };
    }

    static Predicate<Object> atLeast(long bytes) {
        return amount(size -> size.compareTo(BigDecimal.valueOf(bytes)) >= 0);
    }

    static Predicate<Object> lasts(Duration least, Duration most) {
        return value -> {
            if (!String.valueOf(value).matches(Durations.PATTERN)) {
                return false;
            }
            Matcher parts = PART.matcher(String.valueOf(value));
            Duration sum = Duration.ZERO;
            while (parts.find()) {
                sum = sum.plus(UNITS.get(parts.group(2)).multipliedBy(Long.parseLong(parts.group(1))));
            }
            return sum.compareTo(least) >= 0 && sum.compareTo(most) <= 0;
        };
    }

    /** For the entries of a map by this name, where it has one. */
    static Predicate<Object> entry(String name, Predicate<Object> condition) {
        return value -> !(value instanceof Map<?, ?> map) || map.get(name) == null || condition.test(map.get(name));
    }

    static Predicate<Object> allKeys(Predicate<Object> condition) {
        return value ->
                !(value instanceof Map<?, ?> map) || map.keySet().stream().allMatch(condition);
    }

    static Predicate<Object> all(Predicate<Object> condition) {
        return value -> !(value instanceof List<?> list) || list.stream().allMatch(condition);
    }

    /** Whether a map has this text by this name. */
    static Predicate<Object> has(String name, String text) {
        return value -> value instanceof Map<?, ?> map && text.equals(map.get(name));
    }

    /** Whether a map, list or text by this name is there and not empty. */
    static Predicate<Object> hasAny(String name) {
        return value -> value instanceof Map<?, ?> map
                && map.get(name) != null
                && !Map.of().equals(map.get(name))
                && !List.of().equals(map.get(name));
    }
}
