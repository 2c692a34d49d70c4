package io.redtier.crdschema;

import dev.cel.runtime.CelFunctionBinding;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** CEL's {@code format} with {@code %s} and {@code %d}. Unlike the CEL library, an API server quotes the strings of a list. */
final class FormatFunction {

    private static final Pattern CLAUSE = Pattern.compile("%.?");

    private FormatFunction() {}

    static CelFunctionBinding binding() {
        return CelFunctionBinding.from("format", String.class, List.class, FormatFunction::format);
    }

    private static String format(String template, List<?> arguments) {
        Iterator<?> next = arguments.iterator();
        return CLAUSE.matcher(template)
                .replaceAll(clause -> Matcher.quoteReplacement(
                        switch (clause.group()) {
                            case "%%" -> "%";
                            case "%s", "%d" -> text(next.next());
                            default ->
                                throw new IllegalArgumentException("unsupported format clause " + clause.group());
                        }));
    }

    private static String text(Object value) {
        return value instanceof List<?> list
                ? list.stream()
                        .map(item -> item instanceof String string ? Cause.quote(string) : text(item))
                        .collect(Collectors.joining(", ", "[", "]"))
                : String.valueOf(value);
    }
}
