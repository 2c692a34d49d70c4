package io.redtier.kubectl.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The classification of the text fields of Redtier's resources, from {@code fields.txt}. Immutable. */
final class FieldClasses {

    static final FieldClasses ALL = new FieldClasses(read());

    /** What a report does with a field; {@code fields.txt} describes each. */
    enum Treatment {
        KEEP,
        DROP,
        SECRET,
        URL,
        DIRECTIVE,
        MESSAGE,
        POLICY_MESSAGE
    }

    private final Map<String, Treatment> fields = new HashMap<>();
    private final Set<String> parents = new HashSet<>();

    private FieldClasses(List<String> lines) {
        List<String> kinds = List.of();
        for (String line : lines) {
            if (line.startsWith("[")) {
                kinds = List.of(line.substring(1, line.length() - 1).split(" "));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                List<String> words = List.of(line.split(":? "));
                Treatment treatment =
                        Treatment.valueOf(words.get(0).toUpperCase(Locale.ROOT).replace('-', '_'));
                for (String kind : kinds) {
                    words.subList(2, words.size())
                            .forEach(field -> add(kind + "." + words.get(1) + "." + field, treatment));
                }
            }
        }
    }

    private void add(String path, Treatment treatment) {
        if (fields.put(path, treatment) != null) {
            throw new IllegalStateException("fields.txt lists " + path + " twice");
        }
        for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
            parents.add(path.substring(0, dot));
        }
    }

    private static List<String> read() {
        try (InputStream in = FieldClasses.class.getResourceAsStream("fields.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the treatment of a field such as {@code CachePolicy.spec.caches.*.ttl}; empty if it has none. */
    Optional<Treatment> of(String path) {
        return Optional.ofNullable(fields.get(path));
    }

    /** Returns whether a classified field lies below this path. */
    boolean isParent(String path) {
        return parents.contains(path);
    }

    Set<String> paths() {
        return Set.copyOf(fields.keySet());
    }
}
