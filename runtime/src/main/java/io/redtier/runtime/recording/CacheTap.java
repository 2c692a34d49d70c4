package io.redtier.runtime.recording;

import io.redtier.runtime.recording.format.CacheEvent;
import io.redtier.runtime.recording.format.CacheEvent.Kind;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Receives the events of one cache. While nothing is recorded, each method only reads one field. Thread-safe. */
public final class CacheTap {
    private final AtomicReference<CacheRecorder> recorder = new AtomicReference<>();

    CacheTap() {}

    void attach(CacheRecorder next) {
        recorder.set(next);
    }

    void detach(CacheRecorder previous) {
        recorder.compareAndSet(previous, null);
    }

    public boolean isRecording() {
        return recorder.get() != null;
    }

    /** Records a read, whether it hits or misses. */
    public void read(String key) {
        note(key, Kind.READ);
    }

    /** Records that the application has changed or deleted a value. */
    public void invalidated(String key) {
        note(key, Kind.INVALIDATION);
    }

    /** Records a load whose result is not cached. */
    public void uncached(String key) {
        note(key, Kind.UNCACHED);
    }

    private void note(String key, Kind kind) {
        CacheRecorder current = recorder.get();
        if (current != null) {
            current.note(key, kind);
        }
    }

    /**
     * Records a {@code LOAD} or a {@code WRITE}.
     *
     * @param value called only for a sampled key; its digest and version need not be keyed
     */
    public void stored(String key, Kind kind, Supplier<CacheEvent.Value> value) {
        CacheRecorder current = recorder.get();
        if (current != null) {
            current.stored(key, kind, value);
        }
    }
}
