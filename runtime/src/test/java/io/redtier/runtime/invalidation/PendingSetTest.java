package io.redtier.runtime.invalidation;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.document.CacheEntry;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PendingSetTest {
    private static final CacheEntry POLICY =
            CacheEntry.builder("shop/shop", "shop:", Duration.ofHours(1)).build();
    private static final List<Target> KEY = Target.keys(List.of("1"));
    private static final int ROOM_FOR_ONE_KEY = 200;

    private final PendingSet set = new PendingSet(
            "products",
            new PendingBudget(ROOM_FOR_ONE_KEY),
            () -> true,
            new SimpleMeterRegistry().counter("dropped"),
            started -> {});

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
}
