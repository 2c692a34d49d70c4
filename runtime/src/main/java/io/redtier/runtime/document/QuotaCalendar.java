package io.redtier.runtime.document;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;

/**
 * The periods of a calendar quota. A day lasts 23 or 25 hours when daylight saving time begins or ends.
 *
 * @param period   how often the quota starts again
 * @param timeZone an IANA time zone such as {@code Europe/Berlin}
 */
public record QuotaCalendar(Period period, String timeZone) {
    /** How often a quota starts again. */
    public enum Period {
        /** At the start of each day. */
        Day,
        /** At the start of the first day of each month. */
        Month;

        /** Returns the usual length, which is the {@code window} of the limit's rate. */
        public Duration nominalLength() {
            return Duration.ofDays(this == Day ? 1 : 30);
        }
    }

    /**
     * Returns when a period starts, in ms since 1970.
     *
     * @param millis a time in ms since 1970
     * @param offset 0 for the period that contains {@code millis}, 1 for the next period, -1 for the previous period
     */
    public long start(long millis, int offset) {
        ZoneId zone = ZoneId.of(timeZone);
        LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(millis), zone);
        LocalDate first = period == Period.Day
                ? day.plusDays(offset)
                : day.withDayOfMonth(1).plusMonths(offset);
        return first.atStartOfDay(zone).toInstant().toEpochMilli();
    }
}
