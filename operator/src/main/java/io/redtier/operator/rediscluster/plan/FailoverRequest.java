package io.redtier.operator.rediscluster.plan;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A planned failover that a person asks for. Pure.
 *
 * @param pod name of the pod that is not to be a primary any more
 */
public record FailoverRequest(String pod) {

    /** On a RedisCluster: {@code <pod>/$(date +%s)}. */
    public static final String ANNOTATION = "redtier.io/failover";

    /** Seconds after which a request that could not be fulfilled expires. */
    private static final long VALID = 300;

    private static final Pattern VALUE = Pattern.compile("([a-z0-9-]+)/([0-9]{1,10})");

    /**
     * The request in the annotation; empty if it is an old one, or none.
     *
     * @param now seconds since 1970
     */
    public static Optional<FailoverRequest> parse(String value, long now) {
        Matcher matcher = VALUE.matcher(value);
        return matcher.matches() && Math.abs(now - Long.parseLong(matcher.group(2))) < VALID
                ? Optional.of(new FailoverRequest(matcher.group(1)))
                : Optional.empty();
    }

    /** What is to be done for it; empty if the pod is no primary, or no replica can take its place yet. */
    public Optional<Step> step(List<ReplicationGroup> groups) {
        return groups.stream()
                .filter(group ->
                        group.primary().equals(pod) && !group.replicas().isEmpty())
                .findFirst()
                .flatMap(group -> group.handover().apply("an administrator requested a switchover"));
    }
}
