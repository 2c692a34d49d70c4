package io.redtier.operator.rediscluster.redis.steps;

import io.redtier.operator.rediscluster.sharding.Slots;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import redis.clients.jedis.Jedis;

/**
 * Checks every key of a slot before the first key moves. One scan of the source, which can take many steps, serves all
 * slots of a migration that have too many keys for one reply. Not thread-safe.
 */
final class SlotCheck {

    /** A key that is known to be too large, by slot. While it is, a retry needs no scan. */
    private final Map<Integer, SlotKey> tooLarge = new HashMap<>();

    /** The slots of the scan whose result has not been used yet. */
    private Slots scanned = Slots.NONE;

    private SlotSizes sizes = new SlotSizes(Slots.NONE, false);

    /**
     * Returns true if the slots can move, and false if the check needs more time.
     *
     * @param next one slot, or several slots with few keys
     * @param remaining all slots that are still to move, including {@code next}
     * @throws MigrationRefusedException if a key is too large, or the target has no room
     */
    boolean passes(
            Jedis from, Slots next, Slots remaining, KeyTransfer keys, TargetMemory target, BooleanSupplier timeIsUp) {
        if (SlotMigrator.withMoreKeys(from, next, SlotScan.MOST_KEYS).isEmpty()) {
            keys.requireMovable(next);
            return true;
        }
        int slot = next.first();
        if (tooLarge.containsKey(slot)) {
            keys.requireMovable(tooLarge.get(slot).measuredOn(from));
            tooLarge.remove(slot);
        }
        if (!scanned.contains(slot)) {
            // Half of the limit includes the slots that grow beyond it before their turn.
            scanned = SlotMigrator.withMoreKeys(from, remaining, SlotScan.MOST_KEYS / 2)
                    .and(next);
            sizes = new SlotSizes(scanned, false);
        }
        if (!sizes.advance(from, timeIsUp)) {
            return false;
        }
        scanned = scanned.without(next);
        sizes.largest(next).filter(keys::isTooLarge).ifPresent(key -> {
            tooLarge.put(slot, key);
            keys.requireMovable(key);
        });
        target.requireRoom(slot, sizes.bytes(next));
        return true;
    }
}
