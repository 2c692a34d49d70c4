package io.redtier.operator.usage.eviction;

import io.redtier.operator.usage.eviction.EvictionCommands.Deleted;
import io.redtier.runtime.protocol.InfoReply;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;

/**
 * Evicts cached values from one primary, in short rounds. An endless scan supplies samples, and the coldest values of each
 * sample are deleted. Small caches lose only purged values. Bound to one connection. Not thread-safe.
 */
public final class NodeEvictor {

    static final Duration STALLED_PAUSE = Duration.ofSeconds(5);

    private static final int SAMPLE = 100;
    private static final int DELETE_BATCH = 20;
    private static final int MAX_SCANS_PER_ROUND = 50;
    private static final long PURGE_CHECK_MILLIS = 2000;

    private final EvictionCommands commands;
    private final EvictionScope scope;
    private final Map<EvictableCache, Long> purges;
    private final SmallCaches smallCaches;
    private final Map<String, Candidate> sample = new LinkedHashMap<>();
    private final Deque<Candidate> victims = new ArrayDeque<>();
    private byte[] cursor = ScanParams.SCAN_POINTER_START_BINARY;
    private boolean selectedInPass;
    private boolean triedInPass;
    private Deleted inPass = Deleted.NOTHING;
    private Deleted inRound = Deleted.NOTHING;
    private long bytesPerValue = Long.MAX_VALUE;
    private Headroom headroom;
    private long purgesReadAt;
    private String problem;

    /** @param purges when each cache was last purged; a concurrent map that all shards of the Redis share */
    public NodeEvictor(Jedis redis, EvictionScope scope, Map<EvictableCache, Long> purges) {
        this(redis, scope, purges, count -> {});
    }

    /** @param counter receives the numbers of commands that Redis runs for this evictor */
    NodeEvictor(Jedis redis, EvictionScope scope, Map<EvictableCache, Long> purges, LongConsumer counter) {
        this.commands = new EvictionCommands(redis, counter);
        this.smallCaches = new SmallCaches(commands);
        this.scope = scope;
        this.purges = purges;
    }

    /** Returns why the last pass over all keys has freed no memory, although memory is needed. */
    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /**
     * Frees the memory that the present fill rate needs, and returns the pause before the next round.
     *
     * @throws JedisException if the node is unavailable or rejects writes; discard this evictor and its connection
     */
    public Duration round() {
        InfoReply info = commands.info();
        if (!info.isPrimary()
                || info.number("maxmemory") <= 0
                || !info.text("maxmemory_policy").equals("noeviction")) {
            problem = null;
            return Headroom.LONGEST_PAUSE;
        }
        Headroom reading = new Headroom(
                info.usedBytes(), info.number("maxmemory"), scope.reservePercent(), 0, System.nanoTime() / 1_000_000);
        headroom = headroom == null ? reading : reading.since(headroom, inRound.bytes());
        inRound = Deleted.NOTHING;
        long now = info.number("server_time_usec") / 1000;
        // Also before this shard evicts, because a fuller shard may need a generation that is stored here.
        if (2 * headroom.usedBytes() > headroom.limitBytes() && Math.abs(now - purgesReadAt) >= PURGE_CHECK_MILLIS) {
            purgesReadAt = now;
            purges.keySet().removeIf(cache -> !scope.keys().contains(cache));
            purges.putAll(commands.purges(scope.keys().caches(), info.isClusterNode()));
        }
        if (headroom.excessBytes() <= 0) {
            problem = null;
            return headroom.pause();
        }
        if (scope.keys().caches().isEmpty()) {
            problem = "no cache is evictable";
            return Headroom.LONGEST_PAUSE;
        }
        return free(headroom.excessBytes(), now);
    }

    private Duration free(long bytes, long now) {
        int scans = 0;
        boolean passEnded = false;
        while (inRound.bytes() < bytes) {
            if (smallCaches.update(scope.keys(), headroom)) {
                sample.values().removeIf(this::isSpared);
                victims.removeIf(this::isSpared);
            }
            if (!victims.isEmpty()) {
                deleteBatch(bytes - inRound.bytes(), now);
            } else if (passEnded) {
                return endPass();
            } else if (scans++ < MAX_SCANS_PER_ROUND) {
                passEnded = scan(now);
            } else {
                // A search for rare values must not keep Redis busy.
                return inRound.values() < MAX_SCANS_PER_ROUND ? Headroom.LONGEST_PAUSE : Headroom.SHORTEST_PAUSE;
            }
        }
        return headroom.pause();
    }

    /** Adds the next keys to the sample, and returns whether they were the last of a pass. */
    private boolean scan(long now) {
        ScanResult<byte[]> found = commands.scan(cursor, smallCaches.scanCount(SAMPLE));
        cursor = found.getCursorAsBytes();
        Predicate<EvictableCache> mayLoseValues = cache -> !smallCaches.contains(cache) || purgedAt(cache) > 0;
        commands.inspect(found.getResult(), scope.keys(), mayLoseValues, now).stream()
                .filter(one -> !isSpared(one))
                .forEach(one -> sample.put(one.key(), one));
        boolean ended = found.isCompleteIteration();
        // The few keys at the end of a pass may all be hot, so they join the next sample if there are more values.
        if (sample.size() >= SAMPLE || (ended && !selectedInPass)) {
            victims.addAll(Candidate.victims(sample.values(), this::purgedAt));
            sample.clear();
            selectedInPass = true;
        }
        selectedInPass &= !ended;
        return ended;
    }

    private boolean isSpared(Candidate value) {
        return smallCaches.contains(value.cache()) && !value.isPurged(this::purgedAt);
    }

    private long purgedAt(EvictableCache cache) {
        return purges.getOrDefault(cache, 0L);
    }

    private void deleteBatch(long neededBytes, long now) {
        long count = Math.min(Math.min(DELETE_BATCH, victims.size()), 1 + neededBytes / bytesPerValue);
        Deleted deleted =
                commands.delete(Stream.generate(victims::poll).limit(count).toList(), scope, now);
        inRound = inRound.plus(deleted);
        inPass = inPass.plus(deleted);
        triedInPass = true;
        smallCaches.freed(deleted.bytes());
        if (deleted.values() > 0) {
            bytesPerValue = deleted.bytes() / deleted.values();
            problem = null;
        }
    }

    private Duration endPass() {
        boolean tried = triedInPass;
        triedInPass = false;
        Deleted pass = inPass;
        inPass = Deleted.NOTHING;
        if (pass.values() > 0) {
            // Soon only if the next pass is likely to help.
            return 100 * pass.bytes() >= headroom.excessBytes() ? Headroom.SHORTEST_PAUSE : Headroom.LONGEST_PAUSE;
        }
        if (!tried && smallCaches.expire()) {
            // The large caches have lost their values since they were measured.
            return Headroom.LONGEST_PAUSE;
        }
        if (!tried) {
            problem = "no evictable value is left";
            return STALLED_PAUSE;
        }
        if (pass.unidentified() > 0) {
            // These keys may be all that makes a cache look large.
            smallCaches.clear();
            problem = "keys that are named like cached values are kept, because they have other content or no TTL";
        }
        return Headroom.LONGEST_PAUSE;
    }
}
