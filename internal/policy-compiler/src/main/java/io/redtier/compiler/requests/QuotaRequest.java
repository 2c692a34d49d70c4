package io.redtier.compiler.requests;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request to show or reset the usage of one subject, from the annotation {@code redtier.io/quota}. Immutable.
 *
 * @param reset   whether the usage is to be reset
 * @param time    a Unix time or an ISO 8601 time, which only distinguishes requests
 * @param limit   the name of the limit
 * @param plan    the subject's plan, or null
 * @param subject as decisions and top keys show it
 */
public record QuotaRequest(boolean reset, String time, String limit, String plan, String subject) implements Request {
    /** On a RateLimitPolicy: {@code show} or {@code reset}, a time, the limit, a plan or nothing, and the subject. */
    public static final String ANNOTATION = "redtier.io/quota";

    private static final Pattern FORM =
            Pattern.compile("(show|reset)/([0-9][0-9TZ:.+-]{0,39})/([^/]{1,63})/([^/]{0,384})/(.{1,1000})");

    /** Returns the request in an annotation's value, or empty if the value is malformed. */
    public static Optional<QuotaRequest> parse(String value) {
        Matcher parts = FORM.matcher(value);
        return parts.matches()
                ? Optional.of(new QuotaRequest(
                        parts.group(1).equals("reset"),
                        parts.group(2),
                        parts.group(3),
                        parts.group(4).isEmpty()
                                ? null
                                : parts.group(4).replace("%2F", "/").replace("%25", "%"),
                        parts.group(5)))
                : Optional.empty();
    }

    @Override
    public String format() {
        String escapedPlan = plan == null ? "" : plan.replace("%", "%25").replace("/", "%2F");
        return String.join("/", reset ? "reset" : "show", time, limit, escapedPlan, subject);
    }
}
