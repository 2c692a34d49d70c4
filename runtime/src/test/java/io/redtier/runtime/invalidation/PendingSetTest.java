package io.redtier.runtime.invalidation;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.HttpCaching;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PendingSetTest {
    private static final CacheEntry POLICY =
            CacheEntry.builder("shop/shop", "shop:", Duration.ofHours(1)).build();
    private static final List<Target> KEY = Target.keys(List.of("1"));
    private static final int ROOM_FOR_ONE_KEY = 200;

    private final Semaphore freeBytes = new Semaphore(ROOM_FOR_ONE_KEY);
    private final PendingSet set =
            new PendingSet("products", freeBytes, new SimpleMeterRegistry().counter("dropped"), started -> {});

    @BeforeEach
    void failOnce() {
        set.add(POLICY, KEY, null);
    }

    @Test
    void aCallDoesNotCompleteAnInvalidationThatFailedAfterItBegan() {
        for (var begin : List.<Function<List<Target>, PendingSet.Attempt>>of(set::beginPut, set::beginRepetition)) {
            PendingSet.Attempt attempt = begin.apply(KEY);
            set.add(POLICY, KEY, null);
            attempt.end(true);
            assertThat(set.hides("1")).isTrue();
        }
    }

    @Test
    void aPutAndARepeatedDeletionNeverOverlap() {
        PendingSet.Attempt deletion = set.beginRepetition(KEY);
        set.beginInvalidation(KEY).end(true);
        PendingSet.Attempt put = set.beginPut(KEY);
        assertThat(put.ready()).isNotDone();

        deletion.end(false);
        assertThat(put.ready()).isDone();
        assertThat(set.beginRepetition(KEY).targets()).isEmpty();

        put.end(false);
        assertThat(set.beginRepetition(KEY).targets()).isEqualTo(KEY);
    }

    @Test
    void anOverflowPurgesAResponseCacheAndFreesItsMemory() {
        CacheEntry responses = POLICY.withHttp(new HttpCaching(
                List.of("GET"), List.of("/**"), List.of(), null, List.of(), List.of(), List.of(), false));

        set.add(responses, Target.keys(List.of("2")), null);

        assertThat(set.targets()).containsExactly(Target.ALL);
        assertThat(set.dropped()).isZero();
        assertThat(freeBytes.availablePermits()).isEqualTo(ROOM_FOR_ONE_KEY);
    }
}
