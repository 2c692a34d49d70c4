package io.redtier.runtime.recording;

import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.recording.format.LimitSample;
import io.redtier.runtime.recording.format.RequestRun;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Records the requests of one limit: those of the subjects whose hash is below a threshold, and those of the
 * {@link HeavySubjects}. Any thread may call {@link #decided}; the other methods belong to the thread that drains the inbox.
 */
final class LimitRecorder {
    private static final int MAX_RUNS = 256;

    private final LimitEntry.Rate rate;
    private final KeyedHash hash;
    private final LongSupplier micros;
    private final Inbox inbox;
    private final int sampleCapacity;
    private final int maxRuns;
    private final long windowMicros;
    private final HeavySubjects heavy;
    private final Map<Long, SubjectRuns> sampled = new HashMap<>();
    private long threshold = Long.MAX_VALUE;
    private long requests;
    private int size;

    /** @param micros the time since the start of the recording */
    LimitRecorder(LimitEntry.Rate rate, int capacity, KeyedHash hash, LongSupplier micros, Inbox inbox) {
        this.rate = rate;
        this.hash = hash;
        this.micros = micros;
        this.inbox = inbox;
        this.sampleCapacity = capacity / 2;
        this.maxRuns = Math.max(2, Math.min(MAX_RUNS, capacity / 32));
        this.windowMicros = rate.window().toMillis() * 1_000;
        this.heavy = new HeavySubjects(capacity / 2, maxRuns, windowMicros);
    }

    /** @param applied the rate that decided; the requests of plans and overrides with other rates are not recorded */
    void decided(LimitEntry.Rate applied, String subject, long cost) {
        if (applied.equals(rate)) {
            RequestRun request = RequestRun.of(hash.of(subject), micros.getAsLong(), cost);
            inbox.offer(() -> add(request));
        }
    }

    private void add(RequestRun request) {
        requests++;
        heavy.add(request);
        if (request.subject() <= threshold) {
            size += sampled.computeIfAbsent(request.subject(), subject -> new SubjectRuns())
                    .add(request, windowMicros, maxRuns);
        }
        while (size > sampleCapacity) {
            threshold = threshold / 5 * 4;
            sampled.keySet().removeIf(subject -> subject >= threshold);
            size = sampled.values().stream()
                    .mapToInt(subject -> subject.runs().size())
                    .sum();
        }
    }

    boolean isUsed() {
        return requests > 0;
    }

    LimitSample sample(String name) {
        return new LimitSample(
                name,
                threshold,
                requests,
                sampled.values().stream()
                        .flatMap(subject -> subject.runs().stream())
                        .toList(),
                heavy.runs());
    }
}
