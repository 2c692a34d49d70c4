package io.redtier.crdschema;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Finds where a schema has a field that a user has written at the wrong level. Pure. */
final class MisplacedFields {

    /** @param outerRules the messages of the rules of all enclosing objects */
    private record Place(String path, String name, JSONSchemaProps schema, List<String> outerRules) {

        Place child(String step, String childName, JSONSchemaProps childSchema) {
            Stream<String> rules = Stream.ofNullable(schema)
                    .flatMap(own -> own.getXKubernetesValidations().stream())
                    .flatMap(rule -> Stream.ofNullable(rule.getMessage()));
            return new Place(
                    path.isEmpty() ? step : path + "." + step,
                    childName,
                    childSchema,
                    Stream.concat(outerRules.stream(), rules).toList());
        }

        /** Names its fields and its precondition too, because they are not checked until the field has moved. */
        String describe() {
            List<String> names = fields().map(Place::name).toList();
            List<String> notes = Stream.concat(
                            names.isEmpty() ? Stream.empty() : Stream.of("with " + String.join(", ", names)),
                            outerRules.stream().filter(message -> message.startsWith(name + " applies only ")))
                    .toList();
            return notes.isEmpty() ? path : path + " (" + String.join("; ", notes) + ")";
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
        Deque<Place> enclosing = new ArrayDeque<>(List.of(new Place("", "", root, List.of())));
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
