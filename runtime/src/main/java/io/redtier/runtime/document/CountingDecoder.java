package io.redtier.runtime.document;

import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.document.LimitEntry.Reservation;
import io.redtier.runtime.document.LimitEntry.ResponseCost;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Decodes how a limit counts: by window, calendar or lease, and by the cost that responses report. */
final class CountingDecoder {
    private static final Duration DEFAULT_LEASE = Duration.ofSeconds(15);
    private static final Duration SHORTEST_LEASE = Duration.ofSeconds(3);
    private static final Pattern HEADER = Pattern.compile("[A-Za-z0-9_-]{1,64}");
    /** Cost headers are removed from requests and responses, which would break without these. */
    private static final Set<String> ESSENTIAL = Set.of(
            "content-length",
            "content-type",
            "content-encoding",
            "transfer-encoding",
            "connection",
            "host",
            "grpc-status");

    private CountingDecoder() {}

    /** Returns the calendar of a CalendarWindow, and null for other algorithms. */
    static QuotaCalendar calendar(DocumentNode limit, Algorithm algorithm) {
        if (algorithm != Algorithm.CalendarWindow) {
            rejectIfSet(limit, "calendar", Algorithm.CalendarWindow);
            return null;
        }
        DocumentNode node = limit.object("calendar");
        String zone = node.optionalText("timeZone", "UTC");
        try {
            zone = ZoneId.of(zone).getId();
        } catch (DateTimeException e) {
            node.error("timeZone", '"' + zone + "\" is not a known time zone; use an IANA name such as Europe/Berlin");
        }
        return new QuotaCalendar(node.constant("period", QuotaCalendar.Period.class, null), zone);
    }

    /** Returns the lease of a Concurrency limit, and null for other algorithms. */
    static Duration lease(DocumentNode limit, Algorithm algorithm) {
        if (algorithm != Algorithm.Concurrency) {
            rejectIfSet(limit, "lease", Algorithm.Concurrency);
            return null;
        }
        if (limit.integer("cost", 1L, 1, Long.MAX_VALUE) != 1) {
            limit.error("cost", "does not apply to Concurrency, where a request takes one permit; remove it");
        }
        return limit.duration("lease", DEFAULT_LEASE, SHORTEST_LEASE);
    }

    private static void rejectIfSet(DocumentNode limit, String field, Algorithm algorithm) {
        if (limit.has(field)) {
            limit.error(field, "applies only to algorithm " + algorithm + "; remove it or change the algorithm");
        }
    }

    /** Returns the window of a rate. A calendar or a lease implies the window, which written documents repeat. */
    static Duration window(DocumentNode rate, QuotaCalendar calendar, Duration lease) {
        Duration implied = calendar == null ? lease : calendar.period().nominalLength();
        Duration window = rate.duration("window", implied, Duration.ofMillis(1));
        if (implied != null && !implied.equals(window)) {
            rate.error("window", "does not apply to CalendarWindow and Concurrency; remove it");
        }
        return window;
    }

    static Reservation reservation(DocumentNode limit, Algorithm algorithm, Rate rate) {
        if (!limit.has("reservation")) {
            return null;
        }
        if (algorithm == Algorithm.SlidingWindowLog || algorithm == Algorithm.Concurrency || rate.queueSize() != null) {
            limit.error(
                    "reservation",
                    "does not apply to SlidingWindowLog, Concurrency or a queue; remove it, or use TokenBucket");
        } else if (limit.has("responseCost")) {
            limit.error("reservation", "cannot be combined with responseCost; remove one of them");
        }
        return new Reservation((int) limit.object("reservation").integer("percent", 5L, 1, 25));
    }

    static ResponseCost responseCost(DocumentNode limit, Algorithm algorithm, Rate rate) {
        if (!limit.has("responseCost")) {
            return null;
        }
        if (algorithm == Algorithm.Concurrency || rate.queueSize() != null) {
            limit.error("responseCost", "does not apply to Concurrency or to a queue; remove it, or use TokenBucket");
        }
        DocumentNode node = limit.object("responseCost");
        String header = node.text("header", "X-Tokens-Used");
        if (!header.isEmpty()
                && (!HEADER.matcher(header).matches() || ESSENTIAL.contains(header.toLowerCase(Locale.ROOT)))) {
            node.error("header", '"' + header + "\" cannot carry a cost; use a dedicated header such as X-Tokens-Used");
        }
        return new ResponseCost(header);
    }
}
