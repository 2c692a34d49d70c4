package io.redtier.operator.rediscluster.redis.steps;

import io.redtier.operator.rediscluster.sharding.Slots;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import redis.clients.jedis.Jedis;

/** Measures all keys of some slots, and keeps the sum and the largest key of each slot. Not thread-safe. */
final class SlotSizes {

    private final SlotScan scan;
    private final boolean importing;
    private final Map<Integer, SlotKey> largest = new HashMap<>();
    private final Map<Integer, Long> bytes = new HashMap<>();

    /** @param importing whether the Redis node imports the slots, and does not own them */
    SlotSizes(Slots slots, boolean importing) {
        this.scan = new SlotScan(slots);
        this.importing = importing;
    }

    /** Continues until time is up, and returns whether all keys are measured. */
    boolean advance(Jedis node, BooleanSupplier timeIsUp) {
        return scan.advance(node, timeIsUp, names -> {
            for (SlotKey key : SlotKey.measure(node, names, importing)) {
                largest.merge(key.slot(), key, (one, other) -> one.memory() >= other.memory() ? one : other);
                bytes.merge(key.slot(), key.memory(), Long::sum);
            }
        });
    }

    Optional<SlotKey> largest(Slots slots) {
        return largest.values().stream()
                .filter(key -> slots.contains(key.slot()))
                .max(Comparator.comparingLong(SlotKey::memory));
    }

    long bytes(Slots slots) {
        return slots.stream().mapToLong(slot -> bytes.getOrDefault(slot, 0L)).sum();
    }
}
