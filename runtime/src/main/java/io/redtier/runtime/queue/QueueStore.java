package io.redtier.runtime.queue;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;
import static io.redtier.runtime.redis.script.ScriptValues.isOne;
import static io.redtier.runtime.redis.script.ScriptValues.text;

import io.redtier.runtime.QueueStats;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.pubsub.Subscription.Topic;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptCall;
import io.redtier.runtime.redis.script.ScriptValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Adds, extends and fails jobs of one queue in Redis; {@link JobBatch} claims and completes them. Each method is one round trip
 * unless it says otherwise. A job ends in the Redis in which it was claimed, also after the policy document has named another one.
 *
 * @param redis the connection
 * @param keys  names of its keys
 */
record QueueStore(RedisConnection redis, QueueKeys keys) {
    static final String WORK = "work";
    /** Bytes of payloads per reply; the rest comes with the next one. */
    static final int MAX_BYTES = 1 << 20;

    private static final Script ADD = timed("queue_add");
    private static final Script FAIL = timed("queue_fail");
    private static final Script EXTEND = timed("queue_extend");
    private static final Script LEAVE = Script.load("queue_idle", "queue_leave");
    private static final Script STATS = Script.load("queue_stats");

    private static Script timed(String... names) {
        return Script.load(
                Stream.concat(Stream.of("queue_clock"), Stream.of(names)).toArray(String[]::new));
    }

    static QueueStore of(RedisConnection redis, QueueEntry policy, String queue) {
        return new QueueStore(redis, new QueueKeys(KeySchema.queueKey(policy.keyPrefix(), queue)));
    }

    /** A job to add. */
    record Sent(String id, byte[] payload, Duration delay) {}

    /**
     * A job that is reserved for the caller for a moment; its attempt has not begun.
     *
     * @param entry of the stream
     * @param token of the claim, unique
     */
    record Reserved(String entry, String token, String id) {}

    /**
     * A claimed job.
     *
     * @param spared    attempts that do not count
     * @param timedOut  whether that attempt has timed out in another worker, so that only its failure is to be recorded
     * @param terminated how often the job was returned because its worker terminated, apart from {@code spared}
     */
    record Claimed(
            Reserved reserved,
            int attempt,
            int spared,
            byte[] payload,
            boolean timedOut,
            int terminated,
            JobTrace trace) {
        /** Returns what the job counts in the {@link JobMemory}. */
        long bytes() {
            return (long) payload.length + JobMemory.OVERHEAD;
        }

        String id() {
            return reserved.id();
        }

        int counted() {
            return attempt - spared;
        }
    }

    /** Channel that announces new work. */
    Topic wakeUps() {
        return new Topic(redis, keys.base());
    }

    Topic standbyWakeUps() {
        return new Topic(redis, keys.wake());
    }

    Topic wakeUpsOf(String instance) {
        return new Topic(redis, keys.wake() + ":" + instance);
    }

    /** Removes an instance from the idle list, and wakes its successor. */
    void leaveIdleList(String instance) {
        redis.eval(LEAVE, List.of(keys.meta()), List.of(bytes(instance)), Repeat.SAFE);
    }

    Topic events() {
        return new Topic(redis, keys.events());
    }

    /** Adds jobs; returns for each whether it was new. */
    List<Boolean> add(List<Sent> jobs, JobTrace trace) {
        List<String> named = new ArrayList<>(List.of(keys.ready(), keys.delayed(), keys.meta(), keys.forgotten()));
        List<byte[]> arguments = new ArrayList<>(List.of(bytes(keys.base()), bytes(Tokens.next())));
        for (Sent job : jobs) {
            named.add(keys.job(job.id()));
            arguments.add(job.payload());
            arguments.add(bytes(job.delay().toMillis()));
        }
        Stream.of(trace.parent(), trace.state()).filter(Objects::nonNull).forEach(text -> arguments.add(bytes(text)));
        return ((List<?>) redis.eval(ADD, named, arguments, Repeat.PATIENT))
                .stream().map(ScriptValues::isOne).toList();
    }

    /**
     * Notes that an attempt has failed.
     *
     * @param delay  until the next attempt; null: there is none
     * @param spared whether this one does not count
     * @param surplus gets the IDs of the oldest dead letters above {@code maxDead}
     * @return false if another worker has it
     */
    boolean fail(
            Claimed job,
            String error,
            Duration delay,
            boolean spared,
            byte[] event,
            int maxDead,
            Consumer<String> surplus) {
        List<?> reply = (List<?>) redis.eval(
                FAIL,
                List.of(keys.ready(), keys.leases(), keys.meta(), keys.delayed(), keys.dead(), keys.job(job.id())),
                List.of(
                        bytes(job.reserved().entry()),
                        bytes(job.reserved().token()),
                        bytes(job.attempt()),
                        bytes(job.id()),
                        bytes(error),
                        bytes(delay == null ? -1 : delay.toMillis()),
                        bytes(spared ? 1 : 0),
                        bytes(keys.events()),
                        event,
                        bytes(keys.base()),
                        bytes(maxDead == QueueEntry.DEFAULT_MAX_DEAD_LETTERS ? Long.MAX_VALUE : maxDead)),
                Repeat.PATIENT);
        reply.subList(1, reply.size()).forEach(oldest -> surplus.accept(text(oldest)));
        return isOne(reply.get(0));
    }

    /**
     * Returns the call that extends a job's lease. It is safe to repeat, and replies 0 if another worker has the job.
     *
     * @param percent null for only a heartbeat
     */
    ScriptCall extension(Claimed job, Duration silence, Integer percent, byte[] event) {
        return new ScriptCall(
                EXTEND,
                List.of(keys.ready(), keys.leases(), keys.meta(), keys.job(job.id())),
                List.of(
                        bytes(job.reserved().entry()),
                        bytes(job.reserved().token()),
                        bytes(silence.toMillis()),
                        bytes(percent == null ? "" : percent.toString()),
                        bytes(keys.events()),
                        event),
                null);
    }

    JobRemoval removal() {
        return new JobRemoval(redis, keys);
    }

    QueueStats stats() {
        return stats(Repeat.PATIENT_READ);
    }

    /** Fails soon while Redis is unavailable. */
    QueueStats statsWithoutWaiting() {
        return stats(Repeat.READ);
    }

    private QueueStats stats(Repeat repeat) {
        List<?> reply = (List<?>) redis.eval(
                STATS,
                List.of(keys.ready(), keys.delayed(), keys.dead(), keys.leases(), keys.meta()),
                List.of(),
                repeat);
        return new QueueStats(
                (Long) reply.get(0),
                (Long) reply.get(1),
                (Long) reply.get(2),
                (Long) reply.get(3),
                Duration.ofMillis((Long) reply.get(4)));
    }
}
