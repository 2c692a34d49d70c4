package io.redtier.runtime.queue;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;
import static io.redtier.runtime.redis.script.ScriptValues.isOne;
import static io.redtier.runtime.redis.script.ScriptValues.text;

import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.queue.QueueStore.Claimed;
import io.redtier.runtime.queue.QueueStore.Reserved;
import io.redtier.runtime.queue.StreamQueue.Site;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.script.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * One round trip that completes finished jobs, begins reserved jobs, and reserves the next ones.
 *
 * @param reserved the jobs to begin. Beginning a job again returns the same attempt
 */
record JobBatch(List<Completion> completions, List<Reserved> reserved, Claim claim) {
    /** Of each kind. Keeps a call short, and below the 3,999 arguments that ElastiCache Serverless accepts. */
    static final int MAX_JOBS = 256;
    /** How long a scan leaves a job to the worker that has reserved it ahead. */
    static final Duration GRACE = Duration.ofMillis(250);
    /** Longest time between claim and begin of a job. Longer than any call takes. */
    private static final Duration LONGEST_RESERVATION = Duration.ofSeconds(10);
    /** Longer than any call is retried. */
    private static final Duration REPEATED_FOR = Duration.ofMinutes(2);

    private static final byte[] EMPTY = {};
    private static final Script BATCH = Script.load(
            "queue_clock",
            "queue_end",
            "queue_group",
            "queue_attempt",
            "queue_take",
            "queue_idle",
            "queue_rate",
            "queue_batch");

    /** A job whose handler has succeeded, with the event that announces this. */
    record Completion(Reserved job, byte[] event) {}

    /**
     * Asks for further jobs.
     *
     * @param token new and unique
     * @param free  free workers, including those for the jobs that this batch begins
     * @param ahead how many jobs to reserve in addition, which other workers may take over
     * @param scan  whether to look for jobs that have timed out
     * @param lost  the token of an earlier claim whose reply was lost; else empty
     */
    record Claim(String token, int free, int ahead, boolean scan, String lost, Instance instance) {
        static final Claim NONE = new Claim("", 0, 0, false, "", Instance.UNLISTED);
    }

    /** The caller's entry in the queue's idle list, with the number of jobs that the caller is running. */
    record Instance(String name, int running) {
        /** A caller that receives no wake-ups. */
        static final Instance UNLISTED = new Instance("", 0);
    }

    /**
     * The outcome of a claim.
     *
     * @param needed         how many of the first jobs are for free workers; more than there are if the queue is empty or throttled
     * @param nextScanMillis when a scan will find jobs; -1 if that is unknown
     * @param standby        whether the caller is idle, and other instances listen for new jobs
     */
    record Reservation(List<Reserved> jobs, int needed, long nextScanMillis, boolean standby) {}

    /**
     * The outcome of a batch.
     *
     * @param completed   for each completion, false if another worker has the job
     * @param begun       the first reserved jobs, as many as fit in a reply; null for those that are no longer the caller's
     * @param reservation null if the call has not looked for jobs
     */
    record Reply(List<Boolean> completed, List<Claimed> begun, Reservation reservation) {}

    /** Completes one job, with retries; returns false if another worker has it. */
    static boolean complete(Site site, Completion completion) {
        return new JobBatch(List.of(completion), List.of(), Claim.NONE)
                .send(site, Repeat.PATIENT)
                .completed()
                .get(0);
    }

    /** Sends the batch. Without a claim, this is safe to repeat. */
    Reply send(Site site) {
        return send(site, claims() ? Repeat.UNSAFE : Repeat.SAFE);
    }

    boolean claims() {
        return !claim.token().isEmpty();
    }

    private Reply send(Site site, Repeat repeat) {
        boolean forgets =
                !completions.isEmpty() && site.policy().keepCompleted().compareTo(REPEATED_FOR) < 0;
        List<?> reply = (List<?>)
                site.store().redis().eval(BATCH, keys(site.store().keys(), forgets), arguments(site, forgets), repeat);
        List<Boolean> completed = new ArrayList<>(completions.size());
        for (Object outcome : (List<?>) reply.get(0)) {
            completed.add((Long) outcome != 0);
        }
        List<Claimed> begun = new ArrayList<>(reserved.size());
        for (Object attempt : (List<?>) reply.get(1)) {
            begun.add(attempt instanceof List<?> job ? claimed(reserved.get(begun.size()), job) : null);
        }
        return new Reply(completed, begun, reply.size() > 2 ? reservation(reply) : null);
    }

    private List<String> keys(QueueKeys keys, boolean forgets) {
        List<String> names = new ArrayList<>(5 + completions.size() + reserved.size());
        Collections.addAll(names, keys.ready(), keys.leases(), keys.meta());
        completions.forEach(completion -> names.add(keys.job(completion.job().id())));
        reserved.forEach(job -> names.add(keys.job(job.id())));
        if (claims()) {
            names.add(keys.delayed());
        }
        if (forgets) {
            names.add(keys.forgotten());
        }
        return names;
    }

    private List<byte[]> arguments(Site site, boolean forgets) {
        QueueEntry.Rate rate = site.policy().rate();
        long visibilityMillis = site.policy().visibilityTimeout().toMillis();
        List<byte[]> arguments = new ArrayList<>(17 + 3 * completions.size() + 2 * reserved.size());
        Collections.addAll(
                arguments,
                bytes(completions.size()),
                bytes(reserved.size()),
                bytes(site.policy().keepCompleted().toMillis()),
                forgets ? bytes(REPEATED_FOR.toMillis()) : EMPTY,
                bytes(site.store().keys().events()),
                bytes(visibilityMillis),
                bytes(QueueStore.MAX_BYTES),
                bytes(claim.token()),
                bytes(claim.free()),
                bytes(claim.ahead()),
                bytes(Math.min(visibilityMillis, LONGEST_RESERVATION.toMillis())),
                claim.scan() ? bytes(GRACE.toMillis()) : EMPTY,
                bytes(claim.lost()),
                bytes(claim.instance().name()),
                bytes(claim.instance().running()),
                rate == null ? EMPTY : bytes(rate.burst()),
                rate == null ? EMPTY : bytes(rate.millisPerBurst()));
        for (Completion completion : completions) {
            Collections.addAll(
                    arguments,
                    bytes(completion.job().entry()),
                    bytes(completion.job().token()),
                    completion.event());
        }
        for (Reserved job : reserved) {
            Collections.addAll(arguments, bytes(job.entry()), bytes(job.token()));
        }
        return arguments;
    }

    private static Claimed claimed(Reserved reserved, List<?> job) {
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

    private Reservation reservation(List<?> reply) {
        List<?> taken = (List<?>) reply.get(2);
        List<Reserved> jobs = new ArrayList<>(taken.size() / 2);
        for (int i = 0; i < taken.size(); i += 2) {
            jobs.add(new Reserved(text(taken.get(i)), claim.token(), text(taken.get(i + 1))));
        }
        return new Reservation(jobs, Math.toIntExact((Long) reply.get(3)), (Long) reply.get(4), isOne(reply.get(5)));
    }
}
