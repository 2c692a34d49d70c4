package io.redtier.compiler.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads {@code policy-exceptions.yaml}, which lists where documents and properties differ from the CRDs. */
public final class PolicyExceptions {
    private static final JsonNode ROWS = yaml("src/test/resources/policy-exceptions.yaml");

    private PolicyExceptions() {}

    /** Returns the fields that have a value in a column. */
    public static Set<String> fieldsWith(String column) {
        return ROWS.valueStream()
                .filter(row -> row.has(column))
                .flatMap(PolicyExceptions::fields)
                .collect(Collectors.toSet());
    }

    /** Returns the keywords that all rows of a field have in a column. */
    static ObjectNode of(String field, String column) {
        ObjectNode keywords = JsonNodeFactory.instance.objectNode();
        for (JsonNode row : ROWS) {
            if (row.get(column) instanceof ObjectNode cell && fields(row).anyMatch(field::equals)) {
                keywords.setAll(cell);
            }
        }
        return keywords;
    }

    private static Stream<String> fields(JsonNode row) {
        return row.get("fields").valueStream().map(JsonNode::asText);
    }

    static JsonNode yaml(String file) {
        try {
            return new YAMLMapper().readTree(new File(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
