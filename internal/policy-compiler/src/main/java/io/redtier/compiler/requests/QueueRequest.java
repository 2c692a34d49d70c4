package io.redtier.compiler.requests;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request about the dead letters of a queue, from the annotation {@code redtier.io/queue}. Immutable.
 *
 * @param name     the action, the time and the queue, which identify the request without revealing a job's ID
 * @param argument the job's ID, the number of dead letters to skip, or empty
 */
public record QueueRequest(String name, Action action, Instant time, String queue, String argument) implements Request {
    public static final String ANNOTATION = "redtier.io/queue";

    private static final Pattern FORM = Pattern.compile(
            "(([a-z-]{1,20})/([0-9]{1,10}(?:\\.[0-9]{1,9})?)/([a-z0-9-]{1,63}))(?:/(.*))?", Pattern.DOTALL);

    /** What is requested, with the form of its argument. */
    public enum Action {
        LIST("[0-9]{0,8}"),
        RETRY("(?s).{1,256}"),
        DISCARD("(?s).{1,256}"),
        RETRY_ALL(""),
        DISCARD_ALL("");

        private final String argument;

        Action(String argument) {
            this.argument = argument;
        }

        /** Returns the action as the annotation spells it. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        public boolean retries() {
            return this == RETRY || this == RETRY_ALL;
        }

        public boolean isForAll() {
            return this == RETRY_ALL || this == DISCARD_ALL;
        }
    }

    /** Returns a new request. */
    public static QueueRequest of(Action action, Instant time, String queue, String argument) {
        String seconds = BigDecimal.valueOf(time.toEpochMilli(), 3).toPlainString();
        String name = String.join("/", action.text(), seconds, queue);
        return new QueueRequest(name, action, time.truncatedTo(ChronoUnit.MILLIS), queue, argument);
    }

    @Override
    public String format() {
        return name + "/" + argument;
    }

    /** Returns the request in an annotation's value, or empty if the value is malformed. */
    public static Optional<QueueRequest> parse(String value) {
        Matcher parts = FORM.matcher(value);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String argument = Objects.requireNonNullElse(parts.group(5), "");
        Instant time = Instant.ofEpochMilli(
                new BigDecimal(parts.group(3)).movePointRight(3).longValue());
        return Arrays.stream(Action.values())
                .filter(action -> action.text().equals(parts.group(2)))
                .filter(action -> argument.matches(action.argument))
                .findFirst()
                .map(action -> new QueueRequest(parts.group(1), action, time, parts.group(4), argument));
    }
}
