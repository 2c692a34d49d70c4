package io.redtier.crdschema;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Finds where a schema has a field that a user has written at the wrong level. Pure. */
final class MisplacedFields {

    private record Place(String path, String name, JSONSchemaProps schema) {

        Place child(String step, String childName, JSONSchemaProps childSchema) {
            return new Place(path.isEmpty() ? step : path + "." + step, childName, childSchema);
        }

        /** Names the fields too, because those that the user has written there are not checked yet. */
        String describe() {
            List<String> names = fields().map(Place::name).toList();
            return names.isEmpty() ? path : path + " (with " + String.join(", ", names) + ")";
        }

        /** Returns the fields of an object, or those of an entry of a map. */
        Stream<Place> fields() {
            JSONSchemaProps entry = Schemas.values(schema);
            return entry != null
                    ? child("NAME", "", entry).fields()
                    : Schemas.properties(schema).entrySet().stream()
                            .filter(field -> !path.isEmpty() || field.getKey().equals("spec"))
                            .map(field -> child(field.getKey(), field.getKey(), field.getValue()));
        }
    }

    private MisplacedFields() {}

    /** Returns the fields with the same name, in singular or plural, one level deeper or else in an enclosing object. */
    static List<String> of(JSONSchemaProps root, UnknownField field) {
        Deque<Place> enclosing = new ArrayDeque<>(List.of(new Place("", "", root)));
        List<String> steps = List.of(field.path().split("\\.", -1));
        for (String step : steps.subList(0, steps.size() - 1)) {
            Place place = enclosing.getFirst();
            enclosing.addFirst(place.child(step, step, Schemas.field(place.schema(), step)));
        }
        Stream<Place> below = enclosing.getFirst().fields().flatMap(Place::fields);
        return Stream.concat(Stream.of(below), enclosing.stream().map(Place::fields))
                .map(places -> places.filter(place -> singular(place.name()).equals(singular(field.name())))
                        .map(Place::describe)
                        .toList())
                .filter(paths -> !paths.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private static String singular(String name) {
        return name.toLowerCase(Locale.ROOT).replaceFirst("s$", "");
    }
}
