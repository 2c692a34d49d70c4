package io.redtier.runtime.queue;

import static io.redtier.runtime.redis.ScriptValues.bytes;
import static io.redtier.runtime.redis.ScriptValues.isOne;

import io.redtier.runtime.queue.QueueStore.Claimed;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.Script;
import java.util.List;

/** Returns the job of a handler that threw {@link io.redtier.runtime.JobReturnedException}. */
final class ReturnedJobs {
    private static final Script RETURN = Script.load("queue_return");

    private ReturnedJobs() {}

    /** Returns false if another worker has the job. */
    static boolean giveBack(QueueStore store, Claimed job) {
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
                                bytes(keys.base())),
                        Repeat.PATIENT));
    }
}
