package io.redtier.runtime.limit;

import io.redtier.runtime.Time;
import io.redtier.runtime.document.QuotaCalendar;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Lists the periods of a calendar quota around the present, for {@code limits.lua}. Lua has no time zone rules, so the
 * script gets several periods and selects one by the clock of Redis. The local clock only chooses which periods are
 * listed, and is corrected by the replies. Thread-safe.
 */
final class CalendarPeriods {
    private static final int BEFORE = 2;
    private static final int STARTS = 7;
    private static final long TOLERANCE_MILLIS = TimeUnit.HOURS.toMillis(1);

    private final QuotaCalendar calendar;
    private final LongSupplier clock;
    private volatile long correction;
    private volatile Listed listed;

    /** The encoded starts, which are valid while the time is between {@code from} and {@code until}. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Listed(long from, long until, byte[] starts) {}

    /** @param clock the local time in ms since 1970 */
    CalendarPeriods(QuotaCalendar calendar, LongSupplier clock) {
        this.calendar = calendar;
        this.clock = clock;
    }

    static LongSupplier clockOf(Time time) {
        return () -> time.clock().millis();
    }

    /** Returns the starts of consecutive periods as big-endian doubles. The caller must not change them. */
    byte[] starts() {
        long now = clock.getAsLong() + correction;
        Listed current = listed;
        if (current == null || now < current.from || now >= current.until) {
            ByteBuffer starts = ByteBuffer.allocate(STARTS * Double.BYTES);
            for (int i = 0; i < STARTS; i++) {
                starts.putDouble(calendar.start(now, i - BEFORE));
            }
            current = new Listed(calendar.start(now, 0), calendar.start(now, 1), starts.array());
            listed = current;
        }
        return current.starts;
    }

    /** Takes note of the time of Redis, in ms since 1970. */
    void observe(long serverMillis) {
        long difference = serverMillis - clock.getAsLong();
        if (Math.abs(difference - correction) > TOLERANCE_MILLIS) {
            correction = difference;
        }
    }
}
