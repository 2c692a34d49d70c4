package io.redtier.runtime.queue;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;

import io.redtier.runtime.json.UnreadableData;
import io.redtier.runtime.mask.Masks;
import io.redtier.runtime.queue.QueueStore.Claimed;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.script.Script;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Returns the jobs that this instance cannot read to their queue, without using an attempt. Thread-safe. */
final class UnreadableJobs {
    private static final Logger LOG = LoggerFactory.getLogger(UnreadableJobs.class);
    private static final Script RETURN = Script.load("queue_clock", "queue_unreadable");

    /** In the order of the script's replies. */
    enum Outcome {
        LOST,
        RETURNED,
        EXPIRED
    }

    private final String queue;
    private final UnreadableData warnings = new UnreadableData();

    UnreadableJobs(String queue) {
        this.queue = queue;
    }

    Outcome giveBack(QueueStore store, Claimed job, String reason) {
        QueueKeys keys = store.keys();
        Object reply = store.redis()
                .eval(
                        RETURN,
                        List.of(
                                keys.ready(),
                                keys.leases(),
                                keys.meta(),
                                keys.delayed(),
                                keys.job(job.id()),
                                keys.unreadable()),
                        List.of(
                                bytes(job.reserved().entry()),
                                bytes(job.reserved().token()),
                                bytes(job.attempt()),
                                bytes(job.id()),
                                bytes("it waits for an instance that can read it: " + reason),
                                bytes(UnreadableData.MAX_WAIT.toMillis()),
                                bytes(keys.base())),
                        Repeat.PATIENT);
        Outcome outcome = Outcome.values()[Math.toIntExact((Long) reply)];
        if (outcome == Outcome.RETURNED && warnings.shouldWarn()) {
            LOG.warn(
                    "job {} of queue \"{}\" waits up to {} hours for an instance that can read it: {};"
                            + " if no rolling update is in progress, deploy workers with the producer's payload class",
                    Masks.jobId(job.id()),
                    queue,
                    UnreadableData.MAX_WAIT.toHours(),
                    reason);
        }
        return outcome;
    }
}
