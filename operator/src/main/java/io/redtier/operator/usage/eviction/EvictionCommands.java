package io.redtier.operator.usage.eviction;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.redtier.operator.usage.eviction.CacheSizes.Size;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.protocol.ClusterNode;
import io.redtier.runtime.protocol.InfoReply;
import io.redtier.runtime.protocol.SlotRange;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisRedirectionException;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;
import redis.clients.jedis.util.JedisClusterCRC16;

/** Sends the commands of eviction to one primary, in pipelines. Not thread-safe. */
final class EvictionCommands {

    private static final byte[] SCRIPT = script();
    private static final byte[] IDLETIME = bytes("IDLETIME");
    private static final byte[] USAGE = bytes("USAGE");
    private static final int MEASURED_PER_CACHE = 20;
    private static final long MISSING = -2;

    private final Jedis redis;
    private final Connection pipeline;
    private final LongConsumer counter;
    private byte[] scriptHash;

    /** @param counter receives the numbers of commands that Redis has run, including those inside the script */
    EvictionCommands(Jedis redis, LongConsumer counter) {
        this.counter = counter;
        this.redis = redis;
        this.pipeline = redis.getConnection();
    }

    /** @param unidentified how many keys were kept because of their content, or because they have no TTL */
    record Deleted(int values, long bytes, int unidentified) {

        static final Deleted NOTHING = new Deleted(0, 0, 0);

        Deleted plus(Deleted other) {
            return new Deleted(values + other.values, bytes + other.bytes, unidentified + other.unidentified);
        }
    }

    InfoReply info() {
        byte[] reply = (byte[]) redis.sendCommand(Command.INFO, "server", "memory", "replication");
        counter.accept(1);
        return InfoReply.parse(new String(reply, ISO_8859_1));
    }

    ScanResult<byte[]> scan(byte[] cursor, int count) {
        counter.accept(1);
        return redis.scan(cursor, new ScanParams().count(count));
    }

    /** Returns when caches were last purged, in ms since 1970. Omits the caches whose generation another shard has. */
    Map<EvictableCache, Long> purges(List<EvictableCache> caches, boolean sharded) {
        BitSet slots = sharded ? ownSlots() : null;
        List<EvictableCache> local = caches.stream()
                .filter(cache -> slots == null || slots.get(JedisClusterCRC16.getSlot(generationKey(cache))))
                .toList();
        local.forEach(cache -> pipeline.sendCommand(Command.GETRANGE, generationKey(cache), "0", "17"));
        List<Object> replies = replies(local.size());
        Map<EvictableCache, Long> purges = new HashMap<>();
        for (int i = 0; i < local.size(); i++) {
            if (replies.get(i) instanceof byte[] stored) {
                String micros = new String(stored, ISO_8859_1);
                purges.put(local.get(i), micros.matches("\\d+") ? Long.parseLong(micros) / 1000 : 0);
            }
        }
        return purges;
    }

    /** An invalidation of tags changes the generation too, but not its copy. */
    private static String generationKey(EvictableCache cache) {
        return KeySchema.generationCopyKey(cache.keyPrefix(), cache.owner().name());
    }

    private BitSet ownSlots() {
        counter.accept(1);
        return SlotRange.parseAll(ClusterNode.self(ClusterNode.parseAll(redis.clusterNodes()))
                .map(ClusterNode::slots)
                .orElse(""));
    }

    /** Estimates the size of each cache among some keys from a few of its values, and leaves idle times unchanged. */
    Map<EvictableCache, Size> measure(List<byte[]> scanned, ValueKeys values) {
        Map<EvictableCache, Integer> counts = new HashMap<>();
        List<EvictableCache> measured = new ArrayList<>();
        scanned.forEach(key -> values.cacheOf(key).ifPresent(cache -> {
            if (counts.merge(cache, 1, Integer::sum) <= MEASURED_PER_CACHE) {
                pipeline.sendCommand(Command.MEMORY, USAGE, key);
                measured.add(cache);
            }
        }));
        Map<EvictableCache, Long> bytes = new HashMap<>();
        forEachNumber(measured, (cache, size) -> bytes.merge(cache, size, Long::sum));
        Map<EvictableCache, Size> sizes = new HashMap<>();
        bytes.forEach((cache, sum) -> {
            int keys = counts.get(cache);
            sizes.put(cache, new Size(keys, sum * keys / Math.min(keys, MEASURED_PER_CACHE)));
        });
        return sizes;
    }

    /** Reads the idle times of the values of the wanted caches among some keys, which leaves these times unchanged. */
    List<Candidate> inspect(List<byte[]> scanned, ValueKeys values, Predicate<EvictableCache> wanted, long now) {
        List<Map.Entry<byte[], EvictableCache>> keys = new ArrayList<>();
        scanned.forEach(key -> values.cacheOf(key).filter(wanted).ifPresent(cache -> keys.add(Map.entry(key, cache))));
        keys.forEach(key -> pipeline.sendCommand(Command.OBJECT, IDLETIME, key.getKey()));
        List<Candidate> candidates = new ArrayList<>();
        forEachNumber(
                keys,
                (key, idle) ->
                        candidates.add(new Candidate(new String(key.getKey(), ISO_8859_1), key.getValue(), idle, now)));
        return candidates;
    }

    /**
     * Deletes the victims that are unchanged and have the content of a cached value. The scope is asked after the expiry
     * times were read, so a value that is stored under a later policy counts as changed.
     */
    Deleted delete(List<Candidate> victims, EvictionScope scope, long now) {
        if (scriptHash == null) {
            scriptHash = redis.scriptLoad(SCRIPT);
            counter.accept(1);
        }
        victims.forEach(victim -> pipeline.sendCommand(Command.PEXPIRETIME, victim.name()));
        List<Candidate> sent = new ArrayList<>();
        List<Deleted> results = new ArrayList<>();
        forEachNumber(victims, (victim, expiry) -> {
            if (expiry != MISSING && scope.allows(victim.cache())) {
                byte[] idle = bytes(victim.minIdleSeconds(now));
                byte[] version = bytes(ValueKeys.mayBeVersion(victim.key()) ? 1 : 0);
                pipeline.sendCommand(
                        Command.EVALSHA, scriptHash, bytes(1), victim.name(), bytes(expiry), idle, version);
                sent.add(victim);
            }
        });
        forEachNumber(sent, (victim, freed) -> {
            if (freed > 0) {
                if (!ValueKeys.mayBeVersion(victim.key())) {
                    scope.evicted(victim.cache());
                }
                results.add(new Deleted(1, freed, 0));
            } else if (freed < 0) {
                results.add(new Deleted(0, 0, 1));
            }
        });
        return results.stream().reduce(Deleted.NOTHING, Deleted::plus);
    }

    /** Reads one reply for each item, and skips the keys that were deleted or migrated meanwhile. */
    private <T> void forEachNumber(List<T> items, BiConsumer<T, Long> action) {
        List<Object> replies = replies(items.size());
        for (int i = 0; i < items.size(); i++) {
            if (replies.get(i) instanceof Long number) {
                action.accept(items.get(i), number);
            } else if (replies.get(i) instanceof List<?> ofScript) {
                counter.accept((Long) ofScript.get(1));
                action.accept(items.get(i), (Long) ofScript.get(0));
            } else if (replies.get(i) instanceof JedisDataException error
                    && !(error instanceof JedisRedirectionException)) {
                throw error;
            }
        }
    }

    private List<Object> replies(int count) {
        counter.accept(count);
        return pipeline.getMany(count);
    }

    private static byte[] bytes(Object argument) {
        return argument.toString().getBytes(ISO_8859_1);
    }

    private static byte[] script() {
        try (InputStream in = EvictionCommands.class.getResourceAsStream("/redtier/eviction/evict.lua")) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
