package io.redtier.compiler.advice;

import io.redtier.runtime.recording.format.CacheEvent;
import io.redtier.runtime.recording.format.CacheEvent.Kind;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * Replays the events of one key with another TTL. It counts only after one TTL has passed, because nobody knows what was cached at
 * the start. Loads whose result was not cached are left out; instances count them exactly. {@link #run} is a pure function.
 */
final class KeyReplay {
    /**
     * All times are in µs.
     *
     * @param jitter       the largest fraction by which a TTL is shortened
     * @param refreshShare a read reloads a value with at most this fraction of its TTL left; 0 for never
     * @param typical      stands in for the value of a key that was cached before the recording
     */
    record Settings(
            long ttl, long currentTtl, double jitter, double refreshShare, long duration, CacheEvent.Value typical) {}

    /** @param bytes the average over time */
    record Outcome(long misses, long loads, double bytes) {}

    private final Settings settings;
    private final SplittableRandom random;
    private CacheEvent.Value value;
    private long storedAt;
    private long expiresAt;
    private long refreshAt;
    private int storedBytes;
    private long misses;
    private long loads;
    private double byteMicros;

    private KeyReplay(Settings settings, long key, CacheEvent.Value value) {
        this.settings = settings;
        this.random = new SplittableRandom(key);
        this.value = value;
    }

    /** @param events of one key, in the order of time; at least one */
    static Outcome run(List<CacheEvent> events, Settings settings) {
        CacheEvent.Value first = events.stream()
                .map(CacheEvent::value)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        if (first == null && events.stream().anyMatch(event -> event.kind() == Kind.UNCACHED)) {
            return new Outcome(0, 0, 0);
        }
        if (first == null && reads(events, settings.currentTtl()) > 0) {
            // Any value from before the recording had expired, and the application stored none.
            long reads = reads(events, settings.ttl());
            return new Outcome(reads, reads, 0);
        }
        return new KeyReplay(settings, events.get(0).key(), first == null ? settings.typical() : first).replay(events);
    }

    private static long reads(List<CacheEvent> events, long since) {
        return events.stream()
                .filter(event -> event.kind() == Kind.READ && event.micros() >= since)
                .count();
    }

    private Outcome replay(List<CacheEvent> events) {
        guessInitialState(reads(events, 0));
        boolean justLoaded = false;
        for (int i = 0; i < events.size(); i++) {
            CacheEvent event = events.get(i);
            long now = event.micros();
            boolean followsLoad = justLoaded;
            justLoaded = false;
            switch (event.kind()) {
                case READ -> {
                    boolean uncached =
                            i + 1 < events.size() && events.get(i + 1).kind() == Kind.UNCACHED;
                    justLoaded = !uncached && read(now);
                }
                case LOAD -> loaded(event, followsLoad);
                case WRITE -> {
                    value = event.value();
                    store(now);
                }
                case INVALIDATION -> remove(now);
                case UNCACHED -> {}
            }
        }
        remove(settings.duration());
        return new Outcome(misses, loads, byteMicros / (double) (settings.duration() - settings.ttl()));
    }

    /** An empty cache at the start would make all hot keys expire simultaneously, and bias the count of their misses. */
    private void guessInitialState(long reads) {
        double readsPerTtl = (double) Math.max(0, reads - 1) * (double) lifetime() / (double) settings.duration();
        if (random.nextDouble() < readsPerTtl / (1 + readsPerTtl)) {
            store(-(long) (random.nextDouble() * (1 - settings.jitter() / 2) * (double) lifetime()));
        }
    }

    /** A recorded load stands for a read, which may have been omitted, and reveals the key's current value. */
    private void loaded(CacheEvent event, boolean followsLoad) {
        boolean outdated = event.value().version() != value.version();
        value = event.value();
        if (followsLoad) {
            store(event.micros());
            return;
        }
        if (outdated) {
            remove(event.micros());
        }
        read(event.micros());
    }

    /** Returns whether the read has caused a load. */
    private boolean read(long now) {
        if (now < refreshAt) {
            return false;
        }
        if (now >= settings.ttl()) {
            loads++;
            misses += now >= expiresAt ? 1 : 0;
        }
        store(now);
        return true;
    }

    private long lifetime() {
        return Math.min(settings.ttl(), maxTtl());
    }

    private long maxTtl() {
        return value.maxTtlMillis() * 1_000L;
    }

    private void store(long now) {
        remove(now);
        long jittered = (long) ((double) settings.ttl() * (1 - settings.jitter() * random.nextDouble()));
        storedAt = now;
        storedBytes = value.bytes();
        expiresAt = now + Math.min(jittered, maxTtl());
        refreshAt = expiresAt - (long) (settings.refreshShare() * (double) lifetime());
    }

    private void remove(long now) {
        long counted = Math.min(now, expiresAt) - Math.max(storedAt, settings.ttl());
        byteMicros += (double) storedBytes * (double) Math.max(0, counted);
        storedBytes = 0;
        expiresAt = Math.min(now, expiresAt);
        refreshAt = Math.min(now, refreshAt);
    }
}
