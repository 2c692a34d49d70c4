package io.redtier.operator.threads;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.threads.FairQueue.Lane;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FairQueueTest {

    private static final Lane CLUSTERS = new Lane("slow", FairQueue.MAIN);
    private static final Lane EXTERNAL = new Lane("slow", "external");

    private final FairQueue<String> queue = new FairQueue<>(32);

    private List<String> offer(Lane lane, int count) {
        IntStream.range(0, count).forEach(i -> queue.add(lane, lane.kind() + i));
        return queue.start();
    }

    @Test
    void eachTenantLeavesHalfOfTheFreeThreadsButGetsOne() {
        assertThat(IntStream.range(0, 7).map(i -> offer(new Lane("team-" + i, FairQueue.MAIN), 100)
                        .size()))
                .containsExactly(16, 8, 4, 2, 1, 1, 1);
    }

    @Test
    void allKindsShareOneLimitAndLeaveRoomForTheMainKind() {
        assertThat(offer(EXTERNAL, 100)).hasSize(12);
        assertThat(offer(new Lane("slow", "policy"), 100)).hasSize(3);
        assertThat(offer(CLUSTERS, 100)).hasSize(1);
    }

    @Test
    void aFreedThreadGoesToTheKindWithTheFewest() {
        offer(CLUSTERS, 100);
        assertThat(offer(EXTERNAL, 100)).isEmpty();

        for (int i = 0; i < 8; i++) {
            queue.release(CLUSTERS);
            assertThat(queue.start()).containsExactly("external" + i);
        }
        queue.release(CLUSTERS);
        assertThat(queue.start()).containsExactly("16");
    }

    @Test
    void removedWorkDoesNotStart() {
        offer(CLUSTERS, 18);
        queue.remove(CLUSTERS, "16");
        queue.release(CLUSTERS);

        assertThat(queue.start()).containsExactly("17");
    }
}
