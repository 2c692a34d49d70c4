package io.redtier.runtime.policy;

import io.redtier.runtime.mask.Masks;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Finds the keys of one cache that were read most in about the last minute, in bounded memory. The busier the cache, the
 * fewer reads are counted, so that a typical read costs one random number. Thread-safe.
 */
public final class HotKeys {

    private static final int TOP = 5;
    private static final int COUNTERS = 128;
    private static final int MAX_REPORTED_LENGTH = 200;
    private static final long WINDOW = Duration.ofMinutes(1).toNanos();

    /** Time span of one sketch: results cover the last 50 to 60 seconds. */
    private static final long STEP = Duration.ofSeconds(10).toNanos();

    /** After this many samples within a step, the sampling rate is halved. */
    private static final int SAMPLES_PER_RATE = 512;

    private static final int MAX_WEIGHT = 1 << 20;

    /** A key that was sampled less often may have been sampled by chance. */
    private static final int MIN_SAMPLES = 5;

    private final LongSupplier nanoTime;
    private final Deque<Step> steps = new ArrayDeque<>();

    /** One in this many reads is counted. A power of two. */
    private volatile int weight = 1;

    private static final class Step {
        private final long since;
        private final SpaceSaving keys = new SpaceSaving(COUNTERS);
        private int samples;
        private int highestWeight = 1;

        Step(long since) {
            this.since = since;
        }
    }

    /** @param nanoTime a monotonic clock, ns */
    HotKeys(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Counts a read, whether it hits or misses. */
    public void read(String key) {
        int current = weight;
        if ((ThreadLocalRandom.current().nextInt() & (current - 1)) == 0) {
            count(key, current);
        }
    }

    private synchronized void count(String key, int reads) {
        Step step = currentStep();
        step.keys.add(key, reads);
        step.highestWeight = Math.max(step.highestWeight, reads);
        if (++step.samples % SAMPLES_PER_RATE == 0) {
            weight = Math.min(MAX_WEIGHT, 2 * weight);
        }
    }

    private Step currentStep() {
        long now = nanoTime.getAsLong();
        while (!steps.isEmpty() && now - steps.peekFirst().since >= WINDOW) {
            steps.removeFirst();
        }
        if (steps.isEmpty() || now - steps.peekLast().since >= STEP) {
            steps.addLast(new Step(now));
            weight = 1;
        }
        return steps.peekLast();
    }

    /** Returns the estimated reads of the hottest keys. Credentials are masked, and long keys are truncated. */
    synchronized Map<String, Long> top() {
        currentStep();
        Map<String, Long> reads = new HashMap<>();
        steps.forEach(step -> step.keys.atLeast().forEach((key, count) -> reads.merge(key, count, Long::sum)));
        long least = (long) MIN_SAMPLES
                * steps.stream().mapToInt(step -> step.highestWeight).max().orElse(1);
        return reads.entrySet().stream()
                .filter(key -> key.getValue() >= least)
                .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(TOP)
                .collect(Collectors.toMap(key -> truncated(Masks.text(key.getKey())), Map.Entry::getValue, Math::max));
    }

    private static String truncated(String key) {
        return key.length() <= MAX_REPORTED_LENGTH ? key : key.substring(0, MAX_REPORTED_LENGTH);
    }
}
