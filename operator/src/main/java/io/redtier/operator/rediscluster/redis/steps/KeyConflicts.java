package io.redtier.operator.rediscluster.redis.steps;

import io.redtier.operator.rediscluster.sharding.KeptKeys;
import io.redtier.operator.rediscluster.sharding.ShardStep.MoveSlots;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisAskDataException;
import redis.clients.jedis.util.JedisClusterCRC16;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Handles keys that both Redis nodes of a slot migration have. The target's value may be left over from an interrupted
 * MIGRATE. It may also be the only copy of the data, if the owner lost its mark in a failover and a client created the key
 * again. Clients use the owner's value, so that one keeps the name. One use, by one thread.
 */
final class KeyConflicts {

    private static final int DIGEST_MILLIS = 30_000;

    private static final byte[] DIGEST = SafeEncoder.encode("return redis.sha1hex(redis.call('DUMP', KEYS[1]) or '')");

    private static final byte[] RENAME = SafeEncoder.encode("""
            #!lua flags=allow-oom
            if redis.call('EXISTS', KEYS[1]) == 0 then return 0 end
            local name = ARGV[1] .. redis.call('TIME')[1] .. ':' .. KEYS[1]
            -- An importing node accepts RENAME only if both keys exist.
            if redis.call('SETNX', name, '') == 0 then return redis.error_reply('TRYAGAIN the new name is in use') end
            redis.call('RENAME', KEYS[1], name)
            return 1""");

    private final Jedis from;
    private final Jedis to;
    private final MoveSlots step;
    private final Set<String> replaceable;
    private int count;
    private String first = "";

    KeyConflicts(Jedis from, Jedis to, MoveSlots step, MigrationMemory memory) {
        this.from = from;
        this.to = to;
        this.step = step;
        this.replaceable = memory.replaceable(MigrationMemory.Route.of(from, to));
        replaceable.removeIf(name ->
                !step.isMarkedOnSource(JedisClusterCRC16.getSlot(HexFormat.of().parseHex(name))));
    }

    /** Keeps the target's value and runs the transfer that replaces it. Repeated timeouts do not pile up kept values. */
    void replace(SlotKey key, Runnable transfer) {
        String name = HexFormat.of().formatHex(key.name());
        if (!replaceable.contains(name)) {
            keepIfDifferent(key);
            replaceable.add(name);
        }
        transfer.run();
        replaceable.remove(name);
    }

    /** Renames the key on the target if the source has another value, or one that is too large to compare. */
    void keepIfDifferent(SlotKey key) {
        if (isIdentical(key) || key.measuredOn(from).memory() == 0) {
            return;
        }
        byte[] prefix = SafeEncoder.encode(KeptKeys.PREFIX + "{" + hashTag(key.slot()) + "}:");
        to.asking();
        if (to.eval(RENAME, 1, key.name(), prefix).equals(1L) && count++ == 0) {
            first = key.describe();
        }
    }

    Optional<KeptKeys> kept() {
        return count == 0
                ? Optional.empty()
                : Optional.of(new KeptKeys(step.to().pod(), count, first));
    }

    private boolean isIdentical(SlotKey key) {
        long onTarget = SlotKey.measure(to, List.of(key.name()), true).get(0).memory();
        return Math.max(onTarget, key.measuredOn(from).memory()) <= step.largestKeyBytes()
                && Arrays.equals(digest(from, key), digest(to, key));
    }

    private static byte[] digest(Jedis node, SlotKey key) {
        int timeout = node.getConnection().getSoTimeout();
        node.asking();
        node.getConnection().setSoTimeout(DIGEST_MILLIS);
        try {
            return (byte[]) node.eval(DIGEST, 1, key.name());
        } catch (JedisAskDataException deletedMeanwhile) {
            return new byte[0];
        } finally {
            node.getConnection().setSoTimeout(timeout);
        }
    }

    private static String hashTag(int slot) {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(String::valueOf)
                .filter(tag -> JedisClusterCRC16.getSlot(tag) == slot)
                .findFirst()
                .orElseThrow();
    }
}
