package io.redtier.runtime.queue;

import static io.redtier.runtime.redis.ScriptValues.bytes;
import static io.redtier.runtime.redis.ScriptValues.isOne;
import static io.redtier.runtime.redis.ScriptValues.text;

import io.redtier.runtime.QueueStats;
import io.redtier.runtime.document.KeySchema;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.Script;
import io.redtier.runtime.redis.ScriptValues;
import io.redtier.runtime.redis.Subscription.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Adds, claims and ends jobs of one queue in Redis. Each method is one round trip unless it says otherwise. A job ends
 * in the Redis in which it was claimed, also after the policy document has named another one.
 *
 * @param redis the connection
 * @param keys  names of its keys
 */
record QueueStore(RedisConnection redis, QueueKeys keys) {
    static final String WORK = "work";
    /** Bytes of payloads per reply; the rest comes with the next one. */
    static final int MAX_BYTES = 1 << 20;
    /** Longest time between claim and begin of a job. Longer than any call takes. */
    private static final Duration LONGEST_RESERVATION = Duration.ofSeconds(10);
    /** Longer than any call is retried. */
    private static final Duration REPEATED_FOR = Duration.ofMinutes(2);

    private static final Script ADD = timed("queue_add");
    private static final Script CLAIM = timed("queue_take", "queue_claim");
    private static final Script BEGIN = timed("queue_attempt", "queue_begin");
    private static final Script COMPLETE = timed("queue_end", "queue_complete");
    private static final Script FAIL = timed("queue_fail");
    private static final Script EXTEND = timed("queue_extend");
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

    /** A job that was ready and unclaimed when the caller last heard. */
    record Coming(String entry, String id) {
        Reserved by(String token) {
            return new Reserved(entry, token, id);
        }
    }

    /** Reserved jobs, ms until the next delayed one is due (-1: none), and the jobs that come next, if requested. */
    record Reservation(List<Reserved> jobs, long nextDueMillis, List<Coming> coming) {}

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
     * Reserves jobs that are to be begun at once.
     *
     * @param token new
     * @param lost  token of an earlier call whose reply was lost; else empty
     * @param told  how many of the next jobs to return
     */
    Reservation reserve(QueueEntry policy, int most, String token, String lost, int told) {
        Duration silence = policy.visibilityTimeout();
        List<?> reply = (List<?>) redis.eval(
                CLAIM,
                List.of(keys.ready(), keys.delayed(), keys.leases(), keys.meta()),
                List.of(
                        bytes(token),
                        bytes(most),
                        bytes(reservation(silence).toMillis()),
                        bytes(silence.toMillis()),
                        bytes(lost),
                        bytes(told)),
                Repeat.UNSAFE);
        List<Reserved> jobs = coming((List<?>) reply.get(1)).stream()
                .map(job -> job.by(token))
                .toList();
        return new Reservation(jobs, (Long) reply.get(0), coming((List<?>) reply.get(2)));
    }

    /** How long a job stays reserved. */
    static Duration reservation(Duration visibilityTimeout) {
        return visibilityTimeout.compareTo(LONGEST_RESERVATION) < 0 ? visibilityTimeout : LONGEST_RESERVATION;
    }

    /** Parses a reply with an entry and an id for each job. */
    static List<Coming> coming(List<?> reply) {
        List<Coming> jobs = new ArrayList<>(reply.size() / 2);
        for (int i = 0; i < reply.size(); i += 2) {
            jobs.add(new Coming(text(reply.get(i)), text(reply.get(i + 1))));
        }
        return jobs;
    }

    /**
     * Begins the next attempt of jobs that one claim has reserved. May be called again, also for those that it has
     * begun.
     *
     * @return the first jobs, at least one; null for those that others have by now
     */
    List<Claimed> begin(QueueEntry policy, List<Reserved> jobs) {
        List<String> named = new ArrayList<>(List.of(keys.ready(), keys.leases(), keys.meta()));
        List<byte[]> arguments = new ArrayList<>(List.of(
                bytes(jobs.get(0).token()), bytes(policy.visibilityTimeout().toMillis()), bytes(MAX_BYTES)));
        for (Reserved job : jobs) {
            named.add(keys.job(job.id()));
            arguments.add(bytes(job.entry()));
        }
        List<Claimed> begun = new ArrayList<>();
        for (Object item : (List<?>) redis.eval(BEGIN, named, arguments, Repeat.SAFE)) {
            begun.add(item instanceof List<?> job ? claimed(jobs.get(begun.size()), job) : null);
        }
        return begun;
    }

    /** Parses an attempt from a reply. */
    static Claimed claimed(Reserved reserved, List<?> job) {
        return new Claimed(
                reserved,
                Math.toIntExact((Long) job.get(0)),
                Math.toIntExact((Long) job.get(1)),
                (byte[]) job.get(2),
                !isOne(job.get(3)),
                Math.toIntExact((Long) job.get(4)),
                job.size() > 5
                        ? new JobTrace(text(job.get(5)), job.size() > 6 ? text(job.get(6)) : null)
                        : JobTrace.NONE);
    }

    /** False if another worker has it. */
    boolean complete(Claimed job, Duration keep, byte[] event) {
        List<String> named = new ArrayList<>(List.of(keys.ready(), keys.leases(), keys.meta(), keys.job(job.id())));
        named.addAll(forgetting(keep));
        Object reply = redis.eval(COMPLETE, named, ending(job, keep, event), Repeat.PATIENT);
        return !Long.valueOf(0).equals(reply);
    }

    /** The last key of the scripts that complete a job, if any. */
    List<String> forgetting(Duration keep) {
        return keep.compareTo(REPEATED_FOR) < 0 ? List.of(keys.forgotten()) : List.of();
    }

    /** The first arguments of the scripts that complete a job. */
    List<byte[]> ending(Claimed job, Duration keep, byte[] event) {
        return List.of(
                bytes(job.reserved().entry()),
                bytes(job.reserved().token()),
                bytes(keep.toMillis()),
                bytes(REPEATED_FOR.toMillis()),
                bytes(keys.events()),
                event);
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
                        bytes(maxDead)),
                Repeat.PATIENT);
        reply.subList(1, reply.size()).forEach(oldest -> surplus.accept(text(oldest)));
        return isOne(reply.get(0));
    }

    /** False if another worker has it; {@code percent} null: only a sign of life. */
    boolean extend(Claimed job, Duration silence, Integer percent, byte[] event) {
        return isOne(redis.eval(
                EXTEND,
                List.of(keys.ready(), keys.leases(), keys.meta(), keys.job(job.id())),
                List.of(
                        bytes(job.reserved().entry()),
                        bytes(job.reserved().token()),
                        bytes(silence.toMillis()),
                        bytes(percent == null ? "" : percent.toString()),
                        bytes(keys.events()),
                        event),
                Repeat.PATIENT));
    }

    JobRemoval removal() {
        return new JobRemoval(redis, keys);
    }

    QueueStats stats() {
        List<?> reply = (List<?>) redis.eval(
                STATS,
                List.of(keys.ready(), keys.delayed(), keys.dead(), keys.leases(), keys.meta()),
                List.of(),
                Repeat.PATIENT);
        return new QueueStats(
                (Long) reply.get(0),
                (Long) reply.get(1),
                (Long) reply.get(2),
                (Long) reply.get(3),
                Duration.ofMillis((Long) reply.get(4)));
    }
}
