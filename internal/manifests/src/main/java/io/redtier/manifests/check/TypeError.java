package io.redtier.manifests.check;

import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A value that does not fit its Java type, described in the terms of YAML.
 *
 * @param field the path of the value in its manifest
 * @param problem with the remedy
 */
record TypeError(String field, String problem) {

    /**
     * Describes a failure of {@code ObjectMapper.convertValue}.
     *
     * @param root the path of the converted value, with a final dot; empty for a whole object
     */
    static TypeError of(String root, IllegalArgumentException failure) {
        List<JsonMappingException.Reference> path =
                failure.getCause() instanceof JsonMappingException cause ? cause.getPath() : List.of();
        String field = root.replaceFirst("\\.$", "")
                + path.stream()
                        .map(step ->
                                step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName())
                        .collect(Collectors.joining());
        return new TypeError(field.replaceFirst("^\\.", ""), problem(failure));
    }

    private static String problem(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof InputCoercionException) {
                return "the number is out of range; use a smaller number";
            }
            if (cause instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null) {
                return "the value has the wrong type; use " + name(mismatch.getTargetType());
            }
        }
        return "the value has the wrong type or is out of range; correct or remove it";
    }

    private static String name(Class<?> type) {
        if (type == Integer.class || type == Long.class || type == int.class || type == long.class) {
            return "an integer";
        }
        if (Number.class.isAssignableFrom(type) || type == double.class) {
            return "a number";
        }
        if (type == Boolean.class || type == boolean.class) {
            return "true or false";
        }
        if (type == String.class || type.isEnum()) {
            return "a string";
        }
        return Collection.class.isAssignableFrom(type) ? "a list" : "a mapping";
    }

    String message() {
        return field + ": " + problem;
    }
}
