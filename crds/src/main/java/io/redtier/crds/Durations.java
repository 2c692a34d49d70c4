package io.redtier.crds;

/**
 * The form of every duration in the API, such as {@code 500ms}, {@code 1h30m} or {@code 1d12h}. A day has 24 hours. CEL's
 * {@code duration()} has no unit for days, so the CRD generator adds the conversion to each call on a field.
 */
public final class Durations {

    /** Up to four numbers with their units. Days come first, and their maximum is below 99999h, as documents require. */
    public static final String PATTERN = "^([0-3]?[0-9]{1,3}d|[0-9]{1,5}(h|m|s|ms))([0-9]{1,5}(h|m|s|ms)){0,3}$";

    /** Four parts of five digits and a unit; bounds the cost of the rules below. */
    public static final long MAX_LENGTH = 28;

    /** CEL: any duration, zero included. */
    public static final String VALID = "self.matches('" + PATTERN + "')";

    public static final String VALID_MESSAGE = "use a duration such as 0s, 500ms, 10s, 5m or 1h30m";

    /** CEL: a duration above zero. */
    public static final String POSITIVE = VALID + " && duration(self) > duration('0s')";

    public static final String POSITIVE_MESSAGE = "use a duration greater than zero, such as 500ms, 10s, 5m or 1h30m";

    /** CEL: a duration that nobody writes for minutes, as 5ms is. */
    public static final String AT_LEAST_100MS = VALID + " && duration(self) >= duration('100ms')";

    public static final String AT_LEAST_100MS_MESSAGE =
            "use a duration of at least 100ms, such as 500ms, 10s or 5m (m is minutes, ms milliseconds)";

    private Durations() {}
}
