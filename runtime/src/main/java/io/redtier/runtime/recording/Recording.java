package io.redtier.runtime.recording;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.recording.format.RecordingRequest;
import io.redtier.runtime.recording.format.Upload;
import io.redtier.runtime.thread.Sleep;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One recording of this instance, on one Redis. {@link #run} does all the work that a request must not wait for. */
final class Recording implements Runnable {
    /** Whatever the request says. About 3 MB. */
    private static final int MAX_EVENTS = 30_000;

    private static final int MIN_EVENTS_PER_ENTRY = 64;
    private static final int TOTALS = 32;
    private static final long PAUSE_MILLIS = 20;
    private static final int UPLOAD_ATTEMPTS = 10;
    private static final long RETRY_MILLIS = 2_000;
    private static final Logger LOG = LoggerFactory.getLogger(Recording.class);

    private final Uploader uploader;
    private final Taps taps;
    private final Inbox inbox = new Inbox();
    private final Map<String, CacheRecorder> caches = new TreeMap<>();
    private final Map<String, LimitRecorder> limits = new TreeMap<>();
    private final AtomicLong startNanos;
    private volatile boolean ending;
    private volatile boolean cancelled;

    /** @param startNanos the value of {@link System#nanoTime} at the start of the recording */
    Recording(
            Uploader uploader,
            Taps taps,
            long startNanos,
            Map<String, CacheEntry> cacheEntries,
            Map<String, LimitEntry> limitEntries) {
        this.uploader = uploader;
        this.taps = taps;
        this.startNanos = new AtomicLong(startNanos);
        KeyedHash hash = KeyedHash.withSalt(request().salt());
        int capacity = Math.max(
                MIN_EVENTS_PER_ENTRY,
                Math.min(MAX_EVENTS, request().events()) / (cacheEntries.size() + limitEntries.size()));
        cacheEntries.forEach(
                (name, cache) -> caches.put(name, new CacheRecorder(cache.ttl(), capacity, hash, this::micros, inbox)));
        limitEntries.forEach((name, limit) ->
                limits.put(name, new LimitRecorder(limit.rate(), capacity, hash, this::micros, inbox)));
    }

    RecordingRequest request() {
        return uploader.request();
    }

    /** Improves the estimate of the start. Each estimate is late by the latency of a reply, so the earliest is the best. */
    void observeStart(long nanos) {
        startNanos.accumulateAndGet(nanos, (known, next) -> next - known < 0 ? next : known);
    }

    private long micros() {
        return Math.max(0, (System.nanoTime() - startNanos.get()) / 1_000);
    }

    /** Ends the recording early, with an upload. */
    void end() {
        ending = true;
    }

    /** Ends the recording without an upload. */
    void cancel() {
        cancelled = true;
        ending = true;
    }

    @Override
    public void run() {
        try {
            register();
            record();
            if (!cancelled) {
                upload();
            }
        } catch (RuntimeException e) {
            LOG.warn("the recording of policy {} failed", request().policy(), e);
        }
    }

    private void register() {
        try {
            uploader.register();
        } catch (RedisUnavailableException e) {
            LOG.debug("could not announce the recording of policy {}", request().policy(), e);
        }
    }

    private void record() {
        while (micros() == 0 && !ending) {
            pause();
        }
        long duration = request().durationMillis() * 1_000;
        try {
            countTotals();
            caches.forEach((name, recorder) -> taps.cache(name).attach(recorder));
            limits.forEach(taps::attach);
            for (int part = 1; part <= TOTALS && !ending; part++) {
                while (micros() < duration * part / TOTALS && !ending) {
                    pause();
                    inbox.drain();
                }
                countTotals();
            }
        } finally {
            caches.forEach((name, recorder) -> taps.cache(name).detach(recorder));
            limits.forEach(taps::detach);
        }
        inbox.drain();
    }

    private void pause() {
        if (!Sleep.forMillis(PAUSE_MILLIS)) {
            cancel();
        }
    }

    private void countTotals() {
        caches.forEach((name, recorder) -> recorder.countTotals(taps.hits(name)));
    }

    private void upload() {
        Upload upload = new Upload(
                inbox.dropped(),
                caches.entrySet().stream()
                        .filter(cache -> cache.getValue().isUsed())
                        .map(cache -> cache.getValue().sample(cache.getKey()))
                        .toList(),
                limits.entrySet().stream()
                        .filter(limit -> limit.getValue().isUsed())
                        .map(limit -> limit.getValue().sample(limit.getKey()))
                        .toList());
        for (int attempt = 1; ; attempt++) {
            try {
                if (!uploader.upload(upload)) {
                    LOG.warn(
                            "Redis has no room for the recording of policy {}",
                            request().policy());
                }
                return;
            } catch (RedisUnavailableException e) {
                if (attempt == UPLOAD_ATTEMPTS || ending || !Sleep.forMillis(RETRY_MILLIS)) {
                    throw e;
                }
            }
        }
    }
}
