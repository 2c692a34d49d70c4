package io.redtier.sidecar.transparency;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The fields of a head or of trailers, in any protocol. Each character is one byte. Pseudo-headers hold the first line and the
 * host: those of HTTP/2, and {@code :version} and {@code :reason}.
 */
record Head(List<Field> fields) {
    static final Head EMPTY = new Head(List.of());

    record Field(String name, String value) {
        boolean is(String... names) {
            return List.of(names).stream().anyMatch(name::equalsIgnoreCase);
        }
    }

    Head with(String name, Object value) {
        return with(new Head(List.of(new Field(name, value.toString()))));
    }

    Head with(Head more) {
        List<Field> all = new ArrayList<>(fields);
        all.addAll(more.fields);
        return new Head(all);
    }

    Head without(String... names) {
        return only(field -> !field.is(names));
    }

    Head only(Predicate<Field> kept) {
        return new Head(fields.stream().filter(kept).toList());
    }

    boolean has(String name) {
        return fields.stream().anyMatch(field -> field.is(name));
    }

    /** Returns the first value, or an empty string. */
    String get(String name) {
        return fields.stream()
                .filter(field -> field.is(name))
                .map(Field::value)
                .findFirst()
                .orElse("");
    }

    boolean isInterim() {
        return get(":status").startsWith("1") && !get(":status").equals("101");
    }

    /** Returns the header lines of HTTP/1. */
    String lines() {
        StringBuilder lines = new StringBuilder(has(":authority") ? "Host: " + get(":authority") + "\r\n" : "");
        for (Field field : only(field -> !field.name.startsWith(":")).fields) {
            lines.append(field.name).append(": ").append(field.value).append("\r\n");
        }
        return lines.append("\r\n").toString();
    }

    /** Returns the fields in short, printable form. */
    @Override
    public String toString() {
        List<String> shown = new ArrayList<>();
        for (Field field : fields.subList(0, Math.min(fields.size(), 25))) {
            StringBuilder line = new StringBuilder(field.name + ": ");
            field.value
                    .chars()
                    .limit(60)
                    .forEach(c -> line.append(c < 32 || c > 126 ? "\\x" + Integer.toHexString(c) : (char) c));
            shown.add(line + (field.value.length() > 60 ? "... (" + field.value.length() + " bytes)" : ""));
        }
        return shown + (fields.size() > shown.size() ? "... (" + fields.size() + " fields)" : "");
    }
}
