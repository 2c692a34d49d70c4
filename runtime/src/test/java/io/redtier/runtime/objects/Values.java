package io.redtier.runtime.objects;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.io.Serializable;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;

/** Types as applications cache them, and random values and keys of these types. */
final class Values {
    private Values() {}

    record Product(String id, long cents, List<String> tags) {}

    record Summary(String id) {}

    record Flight(ZonedDateTime departs, Optional<String> gate) {}

    record Box<T>(T content) {}

    record Customer(long id) {}

    record Vendor(long id) {}

    enum Color {
        RED,
        GREEN {
            @Override
            public String toString() {
                return "RED";
            }
        }
    }

    static class Price {
        long cents;

        @JsonIgnore
        public boolean blocked;

        public long getCents() {
            return cents;
        }
    }

    static final class Reduced extends Price implements Serializable {
        Object reason;
    }

    /** An entity that is equal by its id, in a many-to-many relation. */
    static final class Student {
        final Set<Student> friends = new HashSet<>();
        Long id;
        String name;

        Student(Long id, String name) {
            this.id = id;
            this.name = name;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Student student && id != null && id.equals(student.id);
        }

        @Override
        public int hashCode() {
            return Objects.hashCode(id);
        }
    }

    private static final List<String> TEXTS = List.of(
            "",
            "7",
            "null",
            "a,b",
            "(7)",
            "\\(7)",
            "\"\"",
            "RED",
            "true",
            " \t\n",
            "\ud800",
            "é€😀",
            "x".repeat(2_000));

    static <T> T oneOf(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** From few possibilities, so that keys often have the same text in Redis. */
    @SuppressWarnings("JavaUtilDate")
    static Object scalar(Random random) {
        int number = 7 + random.nextInt(2);
        return switch (random.nextInt(13)) {
            case 0 -> Integer.valueOf(number);
            case 1 -> Long.valueOf(number);
            case 2 -> Double.valueOf(random.nextBoolean() ? number : Double.NaN);
            case 3 -> BigDecimal.valueOf(number).setScale(random.nextInt(3));
            case 4 -> Boolean.valueOf(random.nextBoolean());
            case 5 -> oneOf(random, List.of(Color.values()));
            case 6 -> new UUID(0, number);
            case 7 -> oneOf(random, List.of(Locale.FRANCE, Locale.FRENCH));
            case 8 -> new Date(number);
            case 9 -> time(random);
            case 10 -> Character.valueOf((char) ('0' + number));
            default -> oneOf(random, TEXTS);
        };
    }

    private static ZonedDateTime time(Random random) {
        return Instant.ofEpochSecond(1_900_000_000L, random.nextInt(2))
                .atZone(ZoneId.of(oneOf(random, List.of("Asia/Tokyo", "UTC", "Z", "+02:00"))));
    }

    static Object key(Random random, int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(10)) {
            case 1 -> new Customer(7 + random.nextInt(2));
            case 2 -> new Vendor(7 + random.nextInt(2));
            case 3 -> new Box<>(random.nextInt(4) == 0 ? null : key(random, depth - 1));
            case 4 -> keys(random, depth);
            case 5 -> new LinkedHashSet<>(keys(random, depth));
            case 6 -> Map.of(scalar(random), key(random, depth - 1));
            case 7 -> new Student(7L + random.nextInt(2), oneOf(random, TEXTS));
            default -> scalar(random);
        };
    }

    private static List<Object> keys(Random random, int depth) {
        return IntStream.range(0, random.nextInt(3))
                .mapToObj(i -> key(random, depth - 1))
                .toList();
    }

    static Object value(Random random, int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(12)) {
            case 1 -> new Product(oneOf(random, TEXTS), random.nextLong(), List.of(oneOf(random, TEXTS)));
            case 2 -> new Summary(random.nextBoolean() ? null : oneOf(random, TEXTS));
            case 3 -> new Flight(time(random), Optional.ofNullable(random.nextBoolean() ? "B7" : null));
            case 4 -> new Box<>(random.nextInt(4) == 0 ? null : value(random, depth - 1));
            case 5 -> price(random, depth);
            case 6 -> values(random, depth);
            case 7 -> values(random, depth).toArray();
            case 8 -> row(random, depth);
            case 9 -> sorted(random);
            case 10 -> Optional.of(value(random, depth - 1));
            default -> scalar(random);
        };
    }

    private static Price price(Random random, int depth) {
        Price price = random.nextBoolean() ? new Price() : new Reduced();
        price.cents = random.nextInt(1_000);
        price.blocked = random.nextBoolean();
        if (price instanceof Reduced reduced) {
            reduced.reason = random.nextBoolean() ? reduced : value(random, depth - 1);
        }
        return price;
    }

    private static List<Object> values(Random random, int depth) {
        List<Object> values = new ArrayList<>();
        IntStream.range(0, random.nextInt(4)).forEach(i -> values.add(value(random, depth - 1)));
        return random.nextBoolean() ? values : List.copyOf(values);
    }

    private static Map<Object, Object> row(Random random, int depth) {
        Map<Object, Object> row = new LinkedHashMap<>();
        IntStream.range(0, random.nextInt(4)).forEach(i -> row.put(scalar(random), value(random, depth - 1)));
        return row;
    }

    private static Set<String> sorted(Random random) {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        IntStream.range(0, 3).forEach(i -> names.add(oneOf(random, TEXTS)));
        return names;
    }
}
