package io.redtier.runtime.invalidation;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.document.CacheEntry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PendingBudgetTest {
    private static final CacheEntry POLICY =
            CacheEntry.builder("shop/shop", "shop:", Duration.ofHours(1)).build();
    private static final int CAPACITY = 1000;

    private final PendingBudget budget = new PendingBudget((long) CAPACITY * PendingBudget.bytes(key(0)));
    private int nextKey;

    private static Target key(int number) {
        return new Target.Key(Integer.toString(100_000 + number));
    }

    private PendingSet cache(BooleanSupplier mayPurge) {
        PendingSet set =
                new PendingSet("cache", budget, mayPurge, new SimpleMeterRegistry().counter("dropped"), started -> {});
        budget.join(set);
        return set;
    }

    private void fail(PendingSet set, int keys) {
        set.add(POLICY, IntStream.range(0, keys).mapToObj(i -> key(nextKey++)).toList(), null);
    }

    private static void assertKeeps(PendingSet set, int keys) {
        assertThat(set.targets()).hasSize(keys).doesNotContain(Target.ALL);
        assertThat(set.dropped()).isZero();
    }

    @Test
    void anOverflowPurgesTheCacheAndFreesItsMemory() {
        PendingSet flooded = cache(() -> true);
        fail(flooded, CAPACITY + 1);
        assertThat(flooded.targets()).containsExactly(Target.ALL);
        assertThat(flooded.dropped()).isZero();

        PendingSet next = cache(() -> false);
        fail(next, CAPACITY);
        assertKeeps(next, CAPACITY);
    }

    @Test
    void theLargestCacheIsPurgedWhicheverCacheOverflows() {
        PendingSet small = cache(() -> true);
        PendingSet medium = cache(() -> true);
        PendingSet largest = cache(() -> true);
        PendingSet growing = cache(() -> false);
        fail(small, 5);
        fail(medium, 300);
        fail(largest, 700);

        fail(growing, 250);

        assertThat(largest.targets()).containsExactly(Target.ALL);
        assertKeeps(small, 5);
        assertKeeps(medium, 300);
        assertKeeps(growing, 250);
    }

    @Test
    void aCacheThatCannotBePurgedLeavesRoomForOthers() {
        PendingSet early = cache(() -> true);
        PendingSet flooded = cache(() -> false);
        PendingSet late = cache(() -> true);
        PendingSet lateAndKept = cache(() -> false);
        fail(early, 10);
        fail(flooded, 5 * CAPACITY);

        fail(late, 100);
        fail(lateAndKept, 100);
        fail(flooded, CAPACITY);

        assertThat(flooded.targets()).doesNotContain(Target.ALL);
        assertThat(flooded.dropped()).isEqualTo(6L * CAPACITY - flooded.size());
        assertKeeps(early, 10);
        assertKeeps(late, 100);
        assertKeeps(lateAndKept, 100);
    }

    @Test
    void aNewPolicyCancelsThePurgeOfAnOverflowButNotARequestedPurge() {
        AtomicBoolean mayPurge = new AtomicBoolean(true);
        PendingSet overflowed = cache(mayPurge::get);
        PendingSet requested = cache(mayPurge::get);
        fail(overflowed, 2 * CAPACITY);
        fail(requested, 2 * CAPACITY);
        requested.add(POLICY, List.of(Target.ALL), null);

        mayPurge.set(false);
        fail(requested, 2 * CAPACITY);

        assertThat(overflowed.targets()).isEmpty();
        assertThat(overflowed.dropped()).isEqualTo(2L * CAPACITY);
        assertThat(requested.targets()).containsExactly(Target.ALL);
        assertThat(requested.dropped()).isZero();
    }
}
