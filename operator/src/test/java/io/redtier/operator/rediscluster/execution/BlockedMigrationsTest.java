package io.redtier.operator.rediscluster.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.redis.steps.MigrationRefusedException;
import io.redtier.operator.rediscluster.sharding.ShardsView.BlockedSlots;
import io.redtier.operator.rediscluster.sharding.Slots;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class BlockedMigrationsTest {

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-01-01T00:00:00Z"));
    private final InstantSource time = now::get;
    private final ClusterMemory memory = new ClusterMemory();
    private final BlockedMigrations held = new BlockedMigrations(memory, time.withZone(ZoneOffset.UTC));

    @Test
    void doublesThePauseAfterEachReversal() {
        for (int minutes : new int[] {1, 2, 4, 8, 16, 32, 60, 60}) {
            held.block("c1", new MigrationRefusedException(Slots.range(7, 7), Set.of(), "rejected", true));
            pass(Duration.ofMinutes(minutes).minusSeconds(1));
            assertThat(held.of("c1").slots()).hasToString("7");
            pass(Duration.ofSeconds(1));
            assertThat(held.of("c1").slots().isEmpty()).isTrue();
        }
    }

    @Test
    void whatWasRefusedIsLeftAloneForAMinuteAndToldOfUntilTheNextTryHasShown() {
        held.block("c1", new MigrationRefusedException(Slots.range(7, 7), Set.of("shop-1"), "first"));
        held.block("c1", new MigrationRefusedException(Slots.range(9, 9), Set.of(), "second"));
        assertThat(held.of("c1").slots()).hasToString("7,9");
        assertThat(held.of("c1").targets()).containsExactly("shop-1");
        assertThat(held.of("c1").reasons()).containsExactly("first", "second");
        assertThat(held.of("c2")).isEqualTo(BlockedSlots.NONE);

        pass(BlockedMigrations.PAUSE);
        assertThat(held.of("c1").slots().isEmpty()).as("they are tried again").isTrue();
        assertThat(held.of("c1").reasons()).hasSize(2);
        held.block("c1", new MigrationRefusedException(Slots.range(7, 7), Set.of(), "again"));

        pass(BlockedMigrations.AFTERMATH);
        assertThat(held.of("c1").slots()).hasToString("7");
        assertThat(held.of("c1").reasons()).as("the other one could be moved").containsExactly("again");
        memory.drop("c1");
        assertThat(held.of("c1")).isEqualTo(BlockedSlots.NONE);
    }

    @Test
    void aTargetThatIsRefusedAgainIsToldOfOnce() {
        held.block("c1", new MigrationRefusedException(Slots.NONE, Set.of("shop-1"), "first"));
        held.block("c1", new MigrationRefusedException(Slots.NONE, Set.of("shop-1"), "again"));

        assertThat(held.of("c1").reasons()).containsExactly("again");
        pass(BlockedMigrations.PAUSE);
        assertThat(held.of("c1").targets()).isEmpty();
    }

    private void pass(Duration duration) {
        now.updateAndGet(instant -> instant.plus(duration));
    }
}
