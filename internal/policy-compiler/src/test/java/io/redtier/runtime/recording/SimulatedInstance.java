package io.redtier.runtime.recording;

import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.recording.format.CacheEvent;
import io.redtier.runtime.recording.format.Upload;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/** The library's recorders for the cache {@code c} and the limit {@code l}, under a test's clock. */
public final class SimulatedInstance {
    private final Inbox inbox = new Inbox();
    private final Rate rate;
    private final CacheRecorder cache;
    private final LimitRecorder limit;
    private long hits;

    public SimulatedInstance(Duration ttl, Rate rate, int capacity, long seed, LongSupplier micros) {
        KeyedHash hash = new KeyedHash(seed, 0);
        this.rate = rate;
        this.cache = new CacheRecorder(ttl, capacity, hash, micros, inbox);
        this.limit = new LimitRecorder(rate, capacity, hash, micros, inbox);
        countTotals();
    }

    public void read(String key, boolean hit) {
        hits += hit ? 1 : 0;
        note(key, CacheEvent.Kind.READ);
    }

    public void note(String key, CacheEvent.Kind kind) {
        cache.note(key, kind);
        inbox.drain();
    }

    public void loaded(String key, CacheEvent.Value value) {
        cache.stored(key, CacheEvent.Kind.LOAD, () -> value);
        inbox.drain();
    }

    public void request(String subject) {
        limit.decided(rate, subject, 1);
        inbox.drain();
    }

    public void countTotals() {
        cache.countTotals(hits);
    }

    public Upload upload() {
        return new Upload(0, List.of(cache.sample("c")), List.of(limit.sample("l")));
    }
}
