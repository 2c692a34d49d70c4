package io.redtier.operator.rediscluster.redis.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.sharding.Slots;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisDataException;

class SlotMigratorTest {

    private final List<JedisDataException> calledOff = IntStream.range(0, 4)
            .<JedisDataException>mapToObj(
                    slot -> new MigrationRefusedException(Slots.range(slot, slot), Set.of(), "key " + slot))
            .toList();

    @Test
    void allSlotsThatWereRefusedAreHeldAndSomeAreNamed() {
        JedisDataException full = new MigrationRefusedException(Slots.NONE, Set.of("shop-6"), "full");

        assertThat(SlotMigrator.allOf(
                        Stream.concat(calledOff.stream(), Stream.of(full)).toList()))
                .isInstanceOfSatisfying(MigrationRefusedException.class, refusal -> {
                    assertThat(refusal.slots()).isEqualTo(Slots.range(0, 3));
                    assertThat(refusal.targets()).containsExactly("shop-6");
                })
                .hasMessage("full. Also, key 0. Also, key 1. 2 more errors will be reported after these are resolved");
    }

    @Test
    void whatIsOnItsWayIsToldFirstAndNothingIsHeld() {
        JedisDataException onItsWay = new JedisDataException("key 9. Other keys of slots 9 have already been moved");

        assertThat(SlotMigrator.allOf(
                        Stream.concat(calledOff.stream(), Stream.of(onItsWay)).toList()))
                .isNotInstanceOf(MigrationRefusedException.class)
                .hasMessageStartingWith(
                        "key 9. Other keys of slots 9 have already been moved. Also, key 0. Also, key 1");
    }
}
