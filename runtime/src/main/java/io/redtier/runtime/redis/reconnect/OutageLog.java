package io.redtier.runtime.redis.reconnect;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the start of an outage, a reminder each minute, and the recovery, however often attempts fail. Thread-safe. */
public final class OutageLog {
    private static final Logger LOG = LoggerFactory.getLogger(OutageLog.class);
    private static final long REMINDER_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** The shortest time between two reports of a server that fails and recovers in turns. */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final String subject;
    private final LongSupplier clock;
    private final Map<String, OutageLog> parts = new ConcurrentHashMap<>();
    private boolean failing;
    private boolean reported;
    private long since;
    private long lastReport;
    private long lastReconnect;

    public OutageLog(String subject, LongSupplier clock) {
        this.subject = subject;
        this.clock = clock;
        this.lastReport = clock.getAsLong() - QUIET_NANOS;
        this.lastReconnect = lastReport;
    }

    /** Returns the log of a part that fails independently, such as a sentinel. */
    public OutageLog part(String name) {
        return parts.computeIfAbsent(name, same -> new OutageLog(name + " of " + subject, clock));
    }

    /** Reports the innermost cause, because Jedis's own messages omit it. */
    public void failed(Throwable failure) {
        Throwable[] suppressed = failure.getSuppressed();
        Throwable cause = failure.getCause() == null && suppressed.length > 0 ? suppressed[0] : failure.getCause();
        if (cause == null) {
            failed(failure.getClass().getSimpleName() + ": " + failure.getMessage());
        } else {
            failed(cause);
        }
    }

    public synchronized void failed(String reason) {
        long now = clock.getAsLong();
        if (!failing) {
            failing = true;
            since = now;
        }
        if (now - lastReport < (reported ? REMINDER_NANOS : QUIET_NANOS)) {
            return;
        }
        lastReport = now;
        if (reported) {
            long seconds = TimeUnit.NANOSECONDS.toSeconds(now - since);
            LOG.warn("{} is still unavailable after {} s, retrying: {}", subject, seconds, reason);
        } else {
            reported = true;
            LOG.warn("{} is unavailable, retrying: {}", subject, reason);
        }
    }

    public synchronized void recovered() {
        failing = false;
        if (reported) {
            reported = false;
            lastReconnect = clock.getAsLong();
            LOG.info(
                    "{} is available again after {} s", subject, TimeUnit.NANOSECONDS.toSeconds(lastReconnect - since));
        }
    }

    /** Reports a new client. A node that answers PING but rejects calls causes several per second. */
    public synchronized void reconnected() {
        long now = clock.getAsLong();
        if (now - lastReconnect >= QUIET_NANOS) {
            lastReconnect = now;
            LOG.info("reconnected to {}", subject);
        }
    }
}
