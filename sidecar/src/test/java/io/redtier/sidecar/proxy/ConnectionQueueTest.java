package io.redtier.sidecar.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConnectionQueueTest {
    private static final long SECOND = 1_000_000_000;

    private final ConnectionQueue<Integer> queue = new ConnectionQueue<>();

    @Test
    void aBurstPassesInOrderAndInGrowingBatches() {
        add(2000);

        assertThat(batch(0)).hasSize(32).startsWith(0, 1).isSorted();
        assertThat(sizes(4, SECOND / 100)).containsExactly(64, 128, 256, 256);
    }

    @Test
    void anOverloadGetsSmallerBatchesButNeverNone() {
        add(2000);
        batch(0);
        IntStream.range(0, 100).forEach(connection -> queue.add(connection, 6 * SECOND));

        assertThat(sizes(4, SECOND)).containsExactly(8, 2, 1, 1);
        assertThat(sizes(3, SECOND / 100)).containsExactly(2, 4, 8);
    }

    @Test
    void aBurstOnSlowEventLoopsIsNeitherSlowedDownNorDropped() {
        add(1500);
        batch(0);

        assertThat(sizes(5, SECOND)).containsExactly(8, 16, 32, 64, 128);
        queue.add(-1, 20 * SECOND);
        assertThat(queue.expired(20 * SECOND)).isNull();
    }

    @Test
    void quietTimesDoNotEnlargeTheFirstBatchOfAnOverload() {
        sizes(10, 0);
        add(2000);

        assertThat(batch(0)).hasSize(32);
    }

    @Test
    void theNewestGoesFirstOnceTheQueueIsBehind() {
        add(3);

        assertThat(batch(2 * SECOND)).containsExactly(2, 1, 0);
    }

    @Test
    void inAnOverloadAConnectionExpiresAfterThreeSeconds() {
        queue.add(1, 0);
        assertThat(queue.expired(4 * SECOND)).as("before the overload").isNull();
        queue.add(2, 6 * SECOND);

        assertThat(queue.expired(8 * SECOND)).isEqualTo(1);
        assertThat(queue.expired(8 * SECOND)).isNull();
        assertThat(batch(8 * SECOND)).containsExactly(2);

        queue.add(3, 12 * SECOND);
        assertThat(queue.expired(60 * SECOND)).as("after the overload").isNull();
    }

    private void add(int count) {
        IntStream.range(0, count).forEach(connection -> queue.add(connection, 0));
    }

    private List<Integer> batch(long now) {
        return Stream.generate(() -> queue.next(now))
                .takeWhile(Objects::nonNull)
                .toList();
    }

    private int[] sizes(int batches, long nanosEach) {
        int[] sizes = new int[batches];
        for (int i = 0; i < batches; i++) {
            queue.batchServed(nanosEach);
            sizes[i] = batch(0).size();
        }
        return sizes;
    }
}
