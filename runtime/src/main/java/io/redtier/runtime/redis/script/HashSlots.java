package io.redtier.runtime.redis.script;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.util.JedisClusterCRC16;

/** Computes hash slots of a Redis Cluster, and hash tags for keys that belong to a slot. Pure functions. */
public final class HashSlots {
    private static final int SLOTS = 16_384;
    private static final int RADIX = 36;

    private HashSlots() {}

    public static int of(String key) {
        return JedisClusterCRC16.getSlot(key.getBytes(StandardCharsets.UTF_8));
    }

    /** The slot of a command's keys, or -1 if it has none. */
    public static int of(CommandObject<?> command) {
        if (command instanceof ScriptCall script) {
            return of(script.keys().get(0));
        }
        Set<Integer> slots = command.getArguments().getKeyHashSlots();
        // A command whose keys are in several slots is refused by the server.
        return slots.isEmpty() ? -1 : slots.iterator().next();
    }

    /** A short text in the slot. */
    public static String tag(int slot) {
        return Integer.toString(Tags.BY_SLOT[slot], RADIX);
    }

    /** The smallest number in each slot. Takes some ms to compute, so only where a Redis Cluster first needs it. */
    private static final class Tags {
        private static final int[] BY_SLOT = find();

        private static int[] find() {
            int[] numbers = new int[SLOTS];
            int missing = SLOTS;
            for (int number = 1; missing > 0; number++) {
                int slot = JedisClusterCRC16.getSlot(Integer.toString(number, RADIX));
                if (numbers[slot] == 0) {
                    numbers[slot] = number;
                    missing--;
                }
            }
            return numbers;
        }
    }
}
