package io.redtier.operator.rediscluster.redis.steps;

import io.redtier.operator.rediscluster.sharding.Slots;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Response;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;
import redis.clients.jedis.util.JedisClusterCRC16;

/**
 * Lists all keys of some slots in small pages, over any number of calls and connections to one Redis process. CLUSTER
 * GETKEYSINSLOT has no cursor, so many keys take a SCAN of the whole node. Not thread-safe.
 */
final class SlotScan {

    /** The most keys that are requested in one reply. */
    static final int MOST_KEYS = 10_000;

    private static final int PAGE = 1000;

    private final Slots slots;
    private byte[] cursor;
    private boolean finished;

    SlotScan(Slots slots) {
        this.slots = slots;
    }

    /** Passes on pages until time is up, at least one, and returns whether all keys were listed. A failed page is repeated. */
    boolean advance(Jedis node, BooleanSupplier timeIsUp, Consumer<List<byte[]>> pages) {
        if (cursor == null) {
            if (SlotMigrator.countKeys(node, slots).stream()
                            .mapToLong(Long::longValue)
                            .sum()
                    <= MOST_KEYS) {
                pages.accept(firstKeys(node, slots, 2 * MOST_KEYS));
                finished = true;
            }
            cursor = ScanParams.SCAN_POINTER_START_BINARY;
        }
        while (!finished) {
            ScanResult<byte[]> page = node.scan(cursor, new ScanParams().count(PAGE));
            pages.accept(page.getResult().stream()
                    .filter(name -> slots.contains(JedisClusterCRC16.getSlot(name)))
                    .toList());
            cursor = page.getCursorAsBytes();
            finished = page.isCompleteIteration();
            if (timeIsUp.getAsBoolean()) {
                break;
            }
        }
        return finished;
    }

    /** Returns up to {@code most} keys of each slot, ordered by slot. */
    static List<byte[]> firstKeys(Jedis node, Slots slots, int most) {
        try (Pipeline pipeline = node.pipelined()) {
            List<Response<Object>> replies = slots.stream()
                    .mapToObj(slot -> pipeline.sendCommand(
                            Command.CLUSTER, "GETKEYSINSLOT", String.valueOf(slot), String.valueOf(most)))
                    .toList();
            pipeline.sync();
            return replies.stream()
                    .flatMap(reply -> ((List<?>) reply.get()).stream())
                    .map(byte[].class::cast)
                    .toList();
        }
    }
}
