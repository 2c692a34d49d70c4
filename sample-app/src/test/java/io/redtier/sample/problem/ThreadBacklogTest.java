package io.redtier.sample.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sample.problem.ThreadBacklog.Verdict;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** The threads serve one request in each tick of 10 ms. */
class ThreadBacklogTest {
    private final ThreadBacklog backlog = new ThreadBacklog(Duration.ofSeconds(1));
    private final Queue<Verdict> queue = new ArrayDeque<>();
    private long now;

    @Test
    void aBurstWaits() {
        assertThat(rejectedIn(10, 150)).isZero();
    }

    @Test
    void anOverloadKeepsTheThreadsBusyAndTheQueueShort() {
        rejectedIn(1000, 3);

        assertThat(rejectedIn(6000, 3)).isBetween(11_980, 12_020);
        assertThat(queue).hasSizeBetween(1, 24);
    }

    @Test
    void aBurstWaitsAgainAfterTheOverload() {
        assertThat(rejectedIn(1000, 3)).isPositive();
        rejectedIn(110, 0);

        assertThat(rejectedIn(10, 150)).isZero();
    }

    private int rejectedIn(int ticks, int arrivalsPerTick) {
        int rejected = 0;
        for (int tick = 0; tick < ticks; tick++) {
            now += 10_000_000;
            for (int i = 0; i < arrivalsPerTick; i++) {
                Verdict verdict = backlog.arrive(now);
                if (verdict == Verdict.REJECT) {
                    rejected++;
                } else {
                    queue.add(verdict);
                }
            }
            if (queue.poll() == Verdict.ADMIT_WITH_MARKER) {
                backlog.markerRan();
            }
        }
        return rejected;
    }
}
