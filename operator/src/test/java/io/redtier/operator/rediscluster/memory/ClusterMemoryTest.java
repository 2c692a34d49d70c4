package io.redtier.operator.rediscluster.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import org.junit.jupiter.api.Test;

class ClusterMemoryTest {

    private final ClusterMemory memory = new ClusterMemory();
    private final Slot<String> names = memory.slot();
    private final Slot<Integer> counts = memory.slot();

    @Test
    void dropsAllSlotsOfTheDeletedClusterOnly() {

        names.put("deleted", "a");
        counts.put("deleted", 1);
        names.put("kept", "b");

        memory.drop("deleted");

        assertThat(names.get("deleted")).isNull();
        assertThat(counts.get("deleted")).isNull();
        assertThat(names.get("kept")).isEqualTo("b");
    }

    @Test
    void slotsAreIndependent() {
        names.computeIfAbsent("uid", uid -> "first");
        counts.merge("uid", 1, Integer::sum);
        counts.merge("uid", 2, Integer::sum);
        assertThat(names.computeIfAbsent("uid", uid -> "second")).isEqualTo("first");

        names.remove("uid");

        assertThat(names.getOrDefault("uid", "none")).isEqualTo("none");
        assertThat(counts.get("uid")).isEqualTo(3);
    }
}
