package io.redtier.operator.rediscluster.redis.steps;

import io.redtier.runtime.mask.Masks;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisAskDataException;
import redis.clients.jedis.util.JedisClusterCRC16;
import redis.clients.jedis.util.SafeEncoder;

/** A key and its memory in bytes, which is 0 if the Redis node does not have the key. */
record SlotKey(int slot, byte[] name, long memory) {

    private static final int LONGEST_NAME = 100;

    /** @param importing whether the Redis node imports the slots, and does not own them */
    static List<SlotKey> measure(Jedis node, List<byte[]> names, boolean importing) {
        List<Response<Object>> replies = new ArrayList<>();
        try (Pipeline pipeline = node.pipelined()) {
            for (byte[] name : names) {
                if (importing) {
                    pipeline.sendCommand(Command.ASKING, new String[0]);
                }
                replies.add(pipeline.sendCommand(Command.MEMORY, SafeEncoder.encode("USAGE"), name));
            }
            pipeline.sync();
        }
        return IntStream.range(0, names.size())
                .mapToObj(
                        i -> new SlotKey(JedisClusterCRC16.getSlot(names.get(i)), names.get(i), bytes(replies.get(i))))
                .toList();
    }

    private static long bytes(Response<Object> reply) {
        try {
            return reply.get() instanceof Long bytes ? bytes : 0;
        } catch (JedisAskDataException deletedMeanwhile) {
            return 0;
        }
    }

    /** Returns the key with the memory that it uses on the slot's owner now. */
    SlotKey measuredOn(Jedis owner) {
        return measure(owner, List.of(name), false).get(0);
    }

    String describe() {
        String masked =
                Masks.text(new String(name, 0, Math.min(name.length, 8 * LONGEST_NAME), StandardCharsets.UTF_8));
        return "the key " + (masked.length() > LONGEST_NAME ? masked.substring(0, LONGEST_NAME) + "..." : masked)
                + " in slot " + slot;
    }
}
