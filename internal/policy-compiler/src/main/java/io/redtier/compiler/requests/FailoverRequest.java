package io.redtier.compiler.requests;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request for a switchover, from the annotation {@code redtier.io/failover}. Immutable.
 *
 * @param pod the primary that a replica is to replace
 * @param time the Unix time of the request, in seconds
 */
public record FailoverRequest(String pod, long time) implements Request {

    /** On a RedisCluster: {@code <pod>/$(date +%s)}. */
    public static final String ANNOTATION = "redtier.io/failover";

    /** The time after which a request that could not be fulfilled expires. */
    public static final Duration LIFETIME = Duration.ofMinutes(5);

    private static final Pattern VALUE = Pattern.compile("([a-z0-9-]+)/([0-9]{1,10})");

    /** Returns the request in an annotation's value, or empty if the value is malformed. */
    public static Optional<FailoverRequest> parse(String value) {
        Matcher matcher = VALUE.matcher(value);
        return matcher.matches()
                ? Optional.of(new FailoverRequest(matcher.group(1), Long.parseLong(matcher.group(2))))
                : Optional.empty();
    }

    /** Returns whether the request's time is less than {@code period} before or after {@code now}. */
    public boolean isWithin(Duration period, Instant now) {
        return Math.abs(now.getEpochSecond() - time) < period.toSeconds();
    }

    @Override
    public String format() {
        return pod + "/" + time;
    }

    @Override
    public boolean isEquivalentTo(String value) {
        return parse(value).filter(other -> other.pod.equals(pod)).isPresent();
    }
}
