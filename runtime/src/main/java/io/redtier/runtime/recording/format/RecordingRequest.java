package io.redtier.runtime.recording.format;

import io.redtier.runtime.contract.KeySchema;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks the instances of a workload to record the traffic of one policy. It is one line of the field {@link #FIELD} in the
 * workload's hash of reports. Immutable.
 *
 * @param limits      true for a RateLimitPolicy, false for a CachePolicy
 * @param policy      {@code <namespace>/<name>}
 * @param startMillis since 1970, by the clock of Redis
 * @param endMillis   the same; 0 stops the recording without an upload
 * @param events      how many events each instance may keep
 * @param salt        the key of the hash function, 32 hexadecimal digits
 */
public record RecordingRequest(
        boolean limits, String policy, long startMillis, long endMillis, int events, String salt) {
    public static final String FIELD = "recordings";
    public static final Duration MAX_DURATION = Duration.ofHours(24);

    /** How long uploads stay in Redis after the end of a recording. */
    public static final Duration RETENTION = Duration.ofMinutes(10);

    /** The most caches or limits of a policy that are recorded, in the order of their names. */
    public static final int MAX_ENTRIES = 100;

    private static final Pattern LINE =
            Pattern.compile("(caches|limits):([^ /]+/[^ /]+) (\\d{1,15}) (\\d{1,15}) (\\d{1,9}) ([0-9a-f]{32})( .*)?");

    /** Returns the requests in the field, without the lines that this version cannot read. */
    public static List<RecordingRequest> readAll(String field) {
        return field.lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .map(line -> new RecordingRequest(
                        line.group(1).equals("limits"),
                        line.group(2),
                        Long.parseLong(line.group(3)),
                        Long.parseLong(line.group(4)),
                        Integer.parseInt(line.group(5)),
                        line.group(6)))
                .filter(request -> request.durationMillis() <= MAX_DURATION.toMillis())
                .toList();
    }

    /** Returns the key that receives the uploads for a CachePolicy. */
    public static String keyOfCaches(String keyPrefix) {
        return keyPrefix + "@recording";
    }

    /** Returns the key that receives the uploads for the RateLimitPolicy {@code <namespace>/<name>}. */
    public static String keyOfLimits(String policy) {
        int slash = policy.indexOf('/');
        return keyOfCaches(KeySchema.limitsPrefix(policy.substring(0, slash), policy.substring(slash + 1)));
    }

    /** Returns the first word of the line, which identifies the policy. */
    public String id() {
        return (limits ? "limits:" : "caches:") + policy;
    }

    public long durationMillis() {
        return endMillis - startMillis;
    }

    /** Returns the request that stops this recording. */
    public RecordingRequest stopped() {
        return new RecordingRequest(limits, policy, startMillis, 0, 0, "0".repeat(salt.length()));
    }

    public String write() {
        return id() + " " + startMillis + " " + endMillis + " " + events + " " + salt;
    }
}
