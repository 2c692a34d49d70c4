package io.redtier.kubectl.gateway;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Collection;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats the parts of generated configuration files. */
final class Templates {

    private Templates() {}

    /** Returns a YAML string. Header names can begin with characters such as {@code *} and {@code #}. */
    static String quoted(String value) {
        return TextNode.valueOf(value).toString();
    }

    /** Returns a YAML list of strings on one line. */
    static String list(Collection<String> values) {
        return values.stream().map(Templates::quoted).collect(Collectors.joining(", ", "[", "]"));
    }

    /** Returns the text for each item, concatenated. */
    static <T> String each(Collection<T> items, Function<T, String> text) {
        return items.stream().map(text).collect(Collectors.joining());
    }

    /** Returns the lines as an indented example within a comment. */
    static String commented(String lines) {
        return each(lines.lines().toList(), line -> "#   " + line + "\n");
    }
}
