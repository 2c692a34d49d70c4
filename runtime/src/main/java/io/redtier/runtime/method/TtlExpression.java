package io.redtier.runtime.method;

import com.fasterxml.jackson.databind.type.TypeFactory;
import io.redtier.runtime.CacheTtl;
import io.redtier.runtime.document.values.Durations;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** The value of {@link CacheTtl} on one method. Thread-safe. */
public final class TtlExpression {
    private static final Pattern PATH = Pattern.compile("#\\w+(?:\\.\\w+)*+");
    private static final Pattern SECONDS = Pattern.compile("-?[0-9]+");

    private final String source;
    private final Duration fixed;
    private final int parameter;
    private final ValuePath path;

    private TtlExpression(String source, Duration fixed, int parameter, ValuePath path) {
        this.source = source;
        this.fixed = fixed;
        this.parameter = parameter;
        this.path = path;
    }

    /**
     * Reads the value of an annotation.
     *
     * @throws IllegalArgumentException naming the method, if the value is malformed or names what does not exist
     */
    public static TtlExpression parse(String text, Method method) {
        String source =
                "@CacheTtl(\"" + text + "\") of " + method.getDeclaringClass().getName() + "." + method.getName();
        try {
            if (!PATH.matcher(text).matches()) {
                return new TtlExpression(source, Durations.parse(text), TagTemplates.RESULT, null);
            }
            List<String> words = List.of(text.substring(1).split("\\.", -1));
            int parameter = TagTemplates.parameter(words.get(0), method);
            Type type = parameter == TagTemplates.RESULT
                    ? method.getGenericReturnType()
                    : method.getGenericParameterTypes()[parameter];
            ValuePath path = new ValuePath(words.subList(1, words.size()));
            path.check(TypeFactory.defaultInstance().constructType(type));
            return new TtlExpression(source, null, parameter, path);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(source + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the TTL of one call's result; null if the named value is null or empty.
     *
     * @throws IllegalArgumentException if the named value is neither a duration nor a time
     */
    public Duration evaluate(Object[] arguments, Object result, Instant now) {
        if (path == null) {
            return fixed;
        }
        List<Duration> all = new ArrayList<>();
        path.read(parameter == TagTemplates.RESULT ? result : arguments[parameter], text -> all.add(ttl(text, now)));
        return all.stream().min(Comparator.naturalOrder()).orElse(null);
    }

    private Duration ttl(String text, Instant now) {
        try {
            if (SECONDS.matcher(text).matches()) {
                return Duration.ofSeconds(Long.parseLong(text));
            }
            if (text.startsWith("P")) {
                return Duration.parse(text);
            }
            // Instant.MAX is beyond the range of ZonedDateTime.
            return Duration.between(
                    now,
                    text.endsWith("Z") && text.startsWith("+")
                            ? Instant.MAX
                            : ZonedDateTime.parse(text).toInstant());
        } catch (DateTimeException | NumberFormatException e) {
            throw new IllegalArgumentException(
                    source + " names neither a duration nor a time with a zone; name a Duration, a whole number of"
                            + " seconds, an Instant, an OffsetDateTime or a ZonedDateTime",
                    e);
        }
    }
}
