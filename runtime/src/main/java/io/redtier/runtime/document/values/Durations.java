package io.redtier.runtime.document.values;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Duration strings such as {@code 500ms}, {@code 1h30m} or {@code 7d}: the format of the Gateway API, and days. */
public final class Durations {
    private static final Pattern WHOLE =
            Pattern.compile("([0-3]?[0-9]{1,3}d|[0-9]{1,5}(h|m|s|ms))([0-9]{1,5}(h|m|s|ms)){0,3}");
    private static final Pattern PART = Pattern.compile("([0-9]+)(d|h|ms|m|s)");
    private static final long MAX_PART = 99_999;

    private static final Pattern EXTENDED = Pattern.compile("([0-9]{1,12}(d|h|m|s|ms)){1,5}");

    private Durations() {}

    /**
     * Reads a duration string.
     *
     * @throws IllegalArgumentException if the text is no duration; the message says what to write instead
     */
    public static Duration parse(String text) {
        if (text == null || !WHOLE.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    quote(text) + " is not a valid duration; use up to four numbers with the units"
                            + " d, h, m, s, ms, such as \"500ms\", \"1h30m\" or \"7d\" (days come first, up to 3999d)");
        }
        return sum(text);
    }

    /**
     * Reads a duration string that may also have numbers of more than five digits, such as {@code 180000ms}.
     *
     * @throws IllegalArgumentException if the text is no duration; the message says what to write instead
     */
    public static Duration parseExtended(String text) {
        if (text == null || !EXTENDED.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    quote(text) + " is not a valid duration; use whole numbers with the units"
                            + " d, h, m, s, ms, such as \"500ms\", \"1h30m\" or \"30d\"");
        }
        return sum(text);
    }

    private static Duration sum(String text) {
        Duration sum = Duration.ZERO;
        Matcher part = PART.matcher(text);
        while (part.find()) {
            long amount = Long.parseLong(part.group(1));
            sum = sum.plus(
                    switch (part.group(2)) {
                        case "d" -> Duration.ofDays(amount);
                        case "h" -> Duration.ofHours(amount);
                        case "m" -> Duration.ofMinutes(amount);
                        case "s" -> Duration.ofSeconds(amount);
                        default -> Duration.ofMillis(amount);
                    });
        }
        if (sum.toHours() > MAX_PART) {
            throw new IllegalArgumentException(quote(text) + " is too long; use at most \"" + MAX_PART + "h\"");
        }
        return sum;
    }

    /**
     * Writes a duration without days, because every version of the library must be able to read it from a policy document.
     * Parts below a millisecond are dropped.
     *
     * @throws IllegalArgumentException if it is negative or above 99999 hours
     */
    public static String format(Duration duration) {
        if (duration.isNegative() || duration.toHours() > MAX_PART) {
            throw new IllegalArgumentException(
                    "the duration " + duration + " is out of range; use 0 to " + MAX_PART + " hours");
        }
        StringBuilder text = new StringBuilder();
        append(text, duration.toHours(), "h");
        append(text, duration.toMinutesPart(), "m");
        append(text, duration.toSecondsPart(), "s");
        append(text, duration.toMillisPart(), "ms");
        return text.length() == 0 ? "0s" : text.toString();
    }

    private static void append(StringBuilder text, long amount, String unit) {
        if (amount > 0) {
            text.append(amount).append(unit);
        }
    }

    private static String quote(String text) {
        return text == null ? "null" : '"' + text + '"';
    }
}
