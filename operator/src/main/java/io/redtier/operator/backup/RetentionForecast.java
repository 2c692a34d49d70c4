package io.redtier.operator.backup;

import io.redtier.crds.rediscluster.RetentionLimit;
import io.redtier.crds.rediscluster.RetentionSpec;
import io.redtier.crds.rediscluster.RetentionStatus;
import io.redtier.operator.schedule.CronSchedule;
import io.redtier.runtime.document.values.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Predicts which limit of the retention deletes the backups of a schedule first. Pure. */
final class RetentionForecast {

    /** Number of backups whose lifetime is computed, because the intervals of a schedule can differ. */
    private static final int SAMPLES = 366;

    private RetentionForecast() {}

    /** Returns the forecast for the backups that are due after {@code from}. Evaluates the schedule up to 1,366 times. */
    static RetentionStatus of(RetentionSpec spec, CronSchedule schedule, Instant from) {
        int count = Retention.count(spec);
        String maxAge = spec.getMaxAge();
        if (maxAge == null) {
            return status(
                    count, RetentionLimit.Count, "count deletes all but the last " + count + "; no maxAge is set");
        }
        if (!deletesEarlier(count, Durations.parse(maxAge), schedule, from)) {
            return status(count, RetentionLimit.MaxAge, "maxAge deletes first: backups are kept for " + maxAge);
        }
        return status(
                count,
                RetentionLimit.Count,
                "count deletes first: it keeps " + count + ", and the schedule takes more backups within maxAge ("
                        + maxAge + "); to keep backups for " + maxAge + ", "
                        + (count < RetentionSpec.MAX_COUNT
                                ? "raise or remove spec.backup.retention.count"
                                : "take them less often (spec.backup.schedule)"));
    }

    /** Returns whether {@code count} later backups replace a backup that is younger than {@code maxAge}. */
    private static boolean deletesEarlier(int count, Duration maxAge, CronSchedule schedule, Instant from) {
        List<Instant> due = Stream.iterate(
                        schedule.next(from), Optional::isPresent, time -> time.flatMap(schedule::next))
                .limit((long) count + SAMPLES)
                .map(Optional::orElseThrow)
                .toList();
        return IntStream.range(count, due.size())
                .anyMatch(index -> due.get(index - count).plus(maxAge).isAfter(due.get(index)));
    }

    private static RetentionStatus status(int count, RetentionLimit firstLimit, String message) {
        RetentionStatus status = new RetentionStatus();
        status.setCount(count);
        status.setFirstLimit(firstLimit);
        status.setMessage(message);
        return status;
    }
}
