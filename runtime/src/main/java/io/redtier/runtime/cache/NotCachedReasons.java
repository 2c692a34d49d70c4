package io.redtier.runtime.cache;

import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each reason for which values are not cached once, and keeps the latest one of each cache for reports. Thread-safe. */
final class NotCachedReasons {
    private static final Logger LOG = LoggerFactory.getLogger(NotCachedReasons.class);
    private static final Duration REPORTED_FOR = Duration.ofMinutes(10);
    private static final int MAX_LOGGED = 1_000;
    private static final int MAX_LENGTH = 400;

    private final Clock clock;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private final Map<String, Reason> latest = new ConcurrentHashMap<>();

    private record Reason(String text, long at) {}

    NotCachedReasons(Clock clock) {
        this.clock = clock;
    }

    void add(String cache, String reason) {
        String text = reason.length() <= MAX_LENGTH
                ? reason
                : reason.substring(0, MAX_LENGTH / 2) + "..." + reason.substring(reason.length() - MAX_LENGTH / 2);
        latest.put(cache, new Reason(text, clock.millis()));
        if (logged.size() < MAX_LOGGED && logged.add(cache + ' ' + text)) {
            LOG.warn("cache \"{}\" does not cache some results: {}", cache, text);
        }
    }

    /** Returns the latest reason of each cache that has recently left a value uncached. */
    Map<String, String> recent() {
        long since = clock.millis() - REPORTED_FOR.toMillis();
        Map<String, String> recent = new TreeMap<>();
        latest.forEach((cache, reason) -> {
            if (reason.at() >= since) {
                recent.put(cache, reason.text());
            }
        });
        return recent;
    }
}
