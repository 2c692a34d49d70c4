package io.redtier.benchmarks.sidecar;

import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;

/** Draws one of 10,000 subjects. The popularity of the nth subject is proportional to 1/n (Zipf's law). Thread-safe. */
final class SkewedSubjects {
    /** The goal for exact limits with these subjects, as a share of the throughput without policies. */
    static final double EXACT_OF_BARE = 0.8;

    private static final int SUBJECTS = 10_000;

    /** The sums of the weights 1, 1/2, 1/3 and so on. */
    private final double[] popularity = new double[SUBJECTS];

    SkewedSubjects() {
        Arrays.setAll(popularity, rank -> 1.0 / (rank + 1));
        Arrays.parallelPrefix(popularity, Double::sum);
    }

    int next() {
        int found = Arrays.binarySearch(popularity, ThreadLocalRandom.current().nextDouble(popularity[SUBJECTS - 1]));
        return found < 0 ? -found - 1 : found;
    }
}
