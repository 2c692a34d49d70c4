package io.redtier.operator.rediscluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class NamespaceSharesTest {

    private final List<ResourceID> woken = new ArrayList<>();
    private final NamespaceShares shares = new NamespaceShares(16, woken::add);

    /** How many of {@code wanted} pieces of work for a namespace may run at once, and then what else does. */
    private int atOnce(String namespace, int wanted, Runnable then) {
        AtomicInteger begun = new AtomicInteger();
        begin(namespace, wanted, begun, then);
        return begun.get();
    }

    private void begin(String namespace, int wanted, AtomicInteger begun, Runnable then) {
        boolean may = wanted > 0
                && shares.use(new ResourceID("redis-" + wanted, namespace), () -> {
                            begun.incrementAndGet();
                            begin(namespace, wanted - 1, begun, then);
                            return true;
                        })
                        .isPresent();
        if (!may) {
            then.run();
        }
    }

    @Test
    void oneNamespaceLeavesHalfOfAllToOthers() {
        AtomicInteger second = new AtomicInteger();
        AtomicInteger third = new AtomicInteger();
        int first = atOnce(
                "slow", 100, () -> second.set(atOnce("slow-too", 100, () -> third.set(atOnce("well", 1, () -> {})))));

        assertThat(first).isEqualTo(8);
        assertThat(second.get()).isEqualTo(4);
        assertThat(third.get()).isEqualTo(1);
        assertThat(atOnce("slow", 100, () -> {})).as("all are given back").isEqualTo(8);
    }

    @Test
    void eachFreedThreadWakesTheRedisClusterThatHasWaitedLongest() {
        List<ResourceID> late = List.of(new ResourceID("late-1", "slow"), new ResourceID("late-2", "slow"));

        atOnce("slow", 8, () -> {
            late.forEach(cluster -> assertThat(shares.use(cluster, () -> true)).isEmpty());
            atOnce("well", 1, () -> {});
            assertThat(woken).as("while the namespace still has its share").isEmpty();
        });

        assertThat(woken).isEqualTo(late);
    }
}
