package io.redtier.operator.policy.publish;

import static io.redtier.operator.policy.publish.QueueRedis.number;

import io.redtier.compiler.rules.PolicyPart;
import io.redtier.operator.policy.redis.LuaCall;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.QueueEntry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * What Redis holds for the queues and write-behind caches of one policy, by name. An entry is absent if its Redis could not be read.
 *
 * @param part the published entries that were read
 */
public record Backlogs(PolicyPart part, Instant readAt, Map<String, Jobs> queues, Map<String, Changes> writeBehind) {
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
    public record Jobs(
            long waiting,
            long running,
            long delayed,
            long dead,
            long ageMillis,
            long sinceMillis,
            long deleted,
            boolean throttled) {
        Jobs plusUnfinished(Jobs other) {
            Jobs older = other.waiting == 0 || (waiting > 0 && sinceMillis <= other.sinceMillis) ? this : other;
            return new Jobs(
                    waiting + other.waiting,
                    running + other.running,
                    delayed + other.delayed,
                    dead,
                    older.ageMillis,
                    older.sinceMillis,
                    deleted,
                    throttled || other.throttled);
        }
    }

    /** @param sinceMillis the time of the oldest pending change; 0 if none is pending */
    public record Changes(long pending, long dead, long ageMillis, long sinceMillis) {
        Changes plus(Changes other) {
            Changes older = other.pending == 0 || (pending > 0 && sinceMillis <= other.sinceMillis) ? this : other;
            return new Changes(pending + other.pending, dead + other.dead, older.ageMillis, older.sinceMillis);
        }
    }

    /** Returns whether all entries could be read. */
    public boolean isComplete() {
        return queues.size() == part.queues().size()
                && writeBehind.size() == part.caches().size();
    }

    /** Returns the number of unfinished jobs and changes. */
    public long pending() {
        return queues.values().stream()
                        .mapToLong(jobs -> jobs.waiting + jobs.running + jobs.delayed)
                        .sum()
                + writeBehind.values().stream().mapToLong(Changes::pending).sum();
    }

    /** Returns the number of dead letters. */
    public long dead() {
        return queues.values().stream().mapToLong(Jobs::dead).sum()
                + writeBehind.values().stream().mapToLong(Changes::dead).sum();
    }

    /** Returns the counts for a message, such as "2 unfinished jobs and 1 dead letter". */
    String described() {
        return counted(pending(), queues.isEmpty() ? "pending change" : "unfinished job") + " and "
                + counted(dead(), "dead letter");
    }

    private static String counted(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** Returns whether both have the same number of jobs and changes, and the oldest are from the same millisecond. */
    boolean matches(Backlogs other) {
        return pending() == other.pending() && oldest().equals(other.oldest());
    }

    private List<Long> oldest() {
        return Stream.concat(
                        queues.values().stream().map(Jobs::sinceMillis),
                        writeBehind.values().stream().map(Changes::sinceMillis))
                .toList();
    }

    /** Adds the unfinished work of a previous location. Its dead letters are omitted, because no request reaches them. */
    public Backlogs plusUnfinished(Backlogs previous) {
        Map<String, Jobs> jobs = new TreeMap<>(queues);
        previous.queues.forEach((name, more) -> jobs.computeIfPresent(name, (same, own) -> own.plusUnfinished(more)));
        Map<String, Changes> changes = new TreeMap<>(writeBehind);
        previous.writeBehind.forEach((name, more) -> changes.computeIfPresent(
                name, (same, own) -> own.plus(new Changes(more.pending, 0, more.ageMillis, more.sinceMillis))));
        return new Backlogs(part, readAt, jobs, changes);
    }

    /** Reads each entry on its own, so that an error in the keys of one does not hide the others. */
    public static Backlogs read(QueueRedis redis, PolicyPart part, Instant now) {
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
                                number(reply, 6),
                                number(reply, 7) == 1))));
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
