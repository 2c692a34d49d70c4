package io.redtier.runtime.queue;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;
import static io.redtier.runtime.redis.script.ScriptValues.isOne;

import io.redtier.runtime.RetryLaterException;
import io.redtier.runtime.queue.QueueStore.Claimed;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.script.Script;
import java.time.Duration;
import java.util.List;

/** Returns jobs to their queue without using an attempt. */
final class ReturnedJobs {
    private static final Script RETURN = Script.load("queue_return");
    private static final Script POSTPONE = Script.load("queue_clock", "queue_postpone");

    /** In the order of the script's replies. */
    enum Postponement {
        LOST,
        DELAYED,
        DELAYED_TOO_LONG
    }

    private ReturnedJobs() {}

    static Postponement postpone(QueueStore store, Claimed job, Duration delay, String reason) {
        QueueKeys keys = store.keys();
        Object reply = store.redis()
                .eval(
                        POSTPONE,
                        List.of(keys.ready(), keys.leases(), keys.meta(), keys.delayed(), keys.job(job.id())),
                        List.of(
                                bytes(job.reserved().entry()),
                                bytes(job.reserved().token()),
                                bytes(job.attempt()),
                                bytes(job.id()),
                                bytes(reason),
                                bytes(delay.toMillis()),
                                bytes(RetryLaterException.MAX_TOTAL_DELAY.toMillis()),
                                bytes(keys.base())),
                        Repeat.PATIENT);
        return Postponement.values()[Math.toIntExact((Long) reply)];
    }

    /**
     * Returns false if another worker has the job.
     *
     * @param terminating whether the job was running when its worker began to terminate
     */
    static boolean giveBack(QueueStore store, Claimed job, boolean terminating) {
        QueueKeys keys = store.keys();
        return isOne(store.redis()
                .eval(
                        RETURN,
                        List.of(keys.ready(), keys.leases(), keys.job(job.id())),
                        List.of(
                                bytes(job.reserved().entry()),
                                bytes(job.reserved().token()),
                                bytes(job.attempt()),
                                bytes(job.id()),
                                bytes(keys.base()),
                                bytes(terminating ? 1 : 0)),
                        Repeat.PATIENT));
    }
}
