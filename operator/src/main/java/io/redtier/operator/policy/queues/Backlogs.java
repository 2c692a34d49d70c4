package io.redtier.operator.policy.queues;

import static io.redtier.operator.policy.queues.QueueRedis.number;

import io.redtier.compiler.rules.PolicyPart;
import io.redtier.operator.policy.redis.LuaCall;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.KeySchema;
import io.redtier.runtime.document.QueueEntry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jboss.logging.Logger;

/**
 * What Redis holds for the queues and write-behind caches of one policy, by name. An entry is absent if its Redis could not be read.
 *
 * @param part the published entries that were read
 */
record Backlogs(PolicyPart part, Instant readAt, Map<String, Jobs> queues, Map<String, Changes> writeBehind) {
    private static final Logger LOG = Logger.getLogger(Backlogs.class);
    private static final String QUEUE = LuaCall.library("queue_stats");
    private static final String PARTITION = """
            local oldest = redis.call('XRANGE', KEYS[1], '-', '+', 'COUNT', 1)[1]
            local since = oldest and tonumber(string.match(oldest[1], '^%d+'))
            local time = redis.call('TIME')
            local age = since and math.max(0, time[1] * 1000 + math.floor(time[2] / 1000) - since)
            return {redis.call('XLEN', KEYS[1]), redis.call('XLEN', KEYS[2]), age or 0, since or 0}
            """;

    /** @param sinceMillis since when the oldest waiting job has been due; 0 if no job waits */
    record Jobs(long waiting, long running, long delayed, long dead, long ageMillis, long sinceMillis, long deleted) {}

    /** @param sinceMillis the time of the oldest pending change; 0 if none is pending */
    record Changes(long pending, long dead, long ageMillis, long sinceMillis) {
        Changes plus(Changes other) {
            Changes older = other.pending == 0 || (pending > 0 && sinceMillis <= other.sinceMillis) ? this : other;
            return new Changes(pending + other.pending, dead + other.dead, older.ageMillis, older.sinceMillis);
        }
    }

    /** Reads each entry on its own, so that an error in the keys of one does not hide the others. */
    static Backlogs read(QueueRedis redis, PolicyPart part, Instant now) {
        Map<String, Jobs> queues = new TreeMap<>();
        part.queues().forEach((name, queue) -> eval(redis, queue.cluster(), List.of(stats(name, queue)))
                .forEach(reply -> queues.put(
                        name,
                        new Jobs(
                                number(reply, 0),
                                number(reply, 1),
                                number(reply, 2),
                                number(reply, 3),
                                number(reply, 4),
                                number(reply, 5),
                                number(reply, 6)))));
        Map<String, Changes> writeBehind = new TreeMap<>();
        part.caches().forEach((name, cache) -> eval(redis, cache.cluster(), partitions(name, cache))
                .forEach(reply -> writeBehind.merge(
                        name,
                        new Changes(number(reply, 0), number(reply, 1), number(reply, 2), number(reply, 3)),
                        Changes::plus)));
        return new Backlogs(part, now, queues, writeBehind);
    }

    private static List<List<?>> eval(QueueRedis redis, String cluster, List<LuaCall> calls) {
        try {
            return redis.eval(cluster, calls);
        } catch (QueueRedis.UnavailableException e) {
            LOG.debugf("Cannot read %s: %s", calls.get(0).keys().get(0), e.getMessage());
            return List.of();
        }
    }

    private static LuaCall stats(String name, QueueEntry queue) {
        String base = KeySchema.queueKey(queue.keyPrefix(), name);
        return new LuaCall(
                QUEUE,
                List.of(base + ":ready", base + ":delayed", base + ":dead", base + ":leases", base + ":meta"),
                List.of());
    }

    private static List<LuaCall> partitions(String name, CacheEntry cache) {
        return IntStream.range(0, KeySchema.WRITE_BEHIND_PARTITIONS)
                .mapToObj(partition -> KeySchema.writeBehindKey(cache.keyPrefix(), name, partition))
                .map(base -> new LuaCall(PARTITION, List.of(base + ":changes", base + ":dead"), List.of()))
                .toList();
    }
}
