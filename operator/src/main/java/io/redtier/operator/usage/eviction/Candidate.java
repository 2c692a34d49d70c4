package io.redtier.operator.usage.eviction;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * A key that is named like an evictable value.
 *
 * @param key one character for each byte
 * @param seenAt when the idle time was read, in ms since 1970 by the server's clock
 */
record Candidate(String key, EvictableCache cache, long idleSeconds, long seenAt) {

    /** The default of {@code maxmemory-samples}. */
    private static final int SAMPLES_PER_VICTIM = 5;

    /** Returns all purged values, followed by the least recently used ones up to a fifth of the sample. */
    static List<Candidate> victims(Collection<Candidate> sample, ToLongFunction<EvictableCache> purgedAt) {
        Predicate<Candidate> purged = one -> one.isPurged(purgedAt);
        int share = (sample.size() + SAMPLES_PER_VICTIM - 1) / SAMPLES_PER_VICTIM;
        return sample.stream()
                .sorted(Comparator.comparing((Candidate one) -> !purged.test(one))
                        .thenComparingLong(Candidate::lastUsedAt))
                .limit(Math.max(share, sample.stream().filter(purged).count()))
                .toList();
    }

    /** Returns whether the value was last used before a purge. Reading its stamp would reset the idle time. */
    boolean isPurged(ToLongFunction<EvictableCache> purgedAt) {
        return lastUsedAt() < purgedAt.applyAsLong(cache);
    }

    byte[] name() {
        return key.getBytes(ISO_8859_1);
    }

    /** Returns the least idle time that the key has if nobody has used it since it was seen. */
    long minIdleSeconds(long now) {
        return idleSeconds + Math.max(0, (now - seenAt) / 1000 - 1);
    }

    /** Redis records the second of the last use. */
    private long lastUsedAt() {
        return (seenAt / 1000 - idleSeconds) * 1000;
    }
}
