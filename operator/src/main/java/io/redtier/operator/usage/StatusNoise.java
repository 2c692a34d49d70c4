package io.redtier.operator.usage;

import io.redtier.crds.usage.UsageAdvice;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells changes of estimates that are worth a status write from noise. Pure. */
final class StatusNoise {

    private static final int TOLERANCE_PERCENT = 5;
    private static final long NOTABLE_BYTES = 64 << 10;

    /** How long a change waits that is small compared with all data. */
    private static final Duration SMALL_CHANGE_DELAY = Duration.ofMinutes(2);

    private StatusNoise() {}

    /** The number and the memory of some keys as a status has them; either may be null. */
    record Shown(Long keys, Long bytes) {

        private static final Shown NOTHING = new Shown(null, null);
    }

    /**
     * Returns whether the status should be updated.
     *
     * @param lastSampled the time of {@code before}
     */
    static boolean changed(Map<String, Shown> before, Map<String, Shown> now, String lastSampled, ClusterUsage usage) {
        boolean smallCounts = isOlder(lastSampled, SMALL_CHANGE_DELAY, usage);
        long notable = smallCounts ? 0 : Math.max(NOTABLE_BYTES, usage.total().bytes() / 1000);
        return Stream.concat(before.keySet().stream(), now.keySet().stream()).anyMatch(name -> {
            Shown earlier = before.getOrDefault(name, Shown.NOTHING);
            Shown later = now.getOrDefault(name, Shown.NOTHING);
            return differ(earlier.bytes(), later.bytes(), notable)
                    || (smallCounts && differ(earlier.keys(), later.keys(), 0));
        });
    }

    static boolean isOlder(String lastSampled, Duration age, ClusterUsage usage) {
        return lastSampled == null
                || usage.sampledAt().isAfter(Instant.parse(lastSampled).plus(age));
    }

    /** Returns whether two values, of which null counts as 0, differ by more than the tolerance and the minimum. */
    static boolean differ(Long one, Long other, long minimum) {
        long first = one == null ? 0 : one;
        long second = other == null ? 0 : other;
        long difference = Math.abs(first - second);
        return difference > minimum && difference > Math.min(first, second) / 100.0 * TOLERANCE_PERCENT;
    }

    /** Compares what is recommended, and ignores the percentages that it is based on. Either list may be null. */
    static boolean isSameAdvice(List<UsageAdvice> one, List<UsageAdvice> other) {
        return actions(one).equals(actions(other));
    }

    private static Set<String> actions(List<UsageAdvice> advice) {
        return Stream.ofNullable(advice)
                .flatMap(List::stream)
                .map(one -> one.getPolicy() + " " + one.getCache() + " " + one.getAction())
                .collect(Collectors.toSet());
    }
}
