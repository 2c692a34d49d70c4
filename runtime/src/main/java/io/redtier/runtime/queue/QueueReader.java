package io.redtier.runtime.queue;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;
import static io.redtier.runtime.redis.script.ScriptValues.text;

import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptValues;
import java.util.ArrayList;
import java.util.List;

/** Looks up jobs and dead letters of one queue. Large payloads take several round trips. */
record QueueReader(RedisConnection redis, QueueKeys keys) {
    private static final Script DEAD_IDS = Script.load("queue_dead_ids");
    private static final Script JOBS = Script.load("queue_jobs");

    /** A stored job; absent texts are null. */
    record StoredJob(
            String id, String state, String attempts, String progress, String error, byte[] payload, String added) {}

    /** Dead letters, the newest first. */
    List<StoredJob> dead(int skip, int count) {
        List<?> ids = (List<?>)
                redis.eval(DEAD_IDS, List.of(keys.dead()), List.of(bytes(skip), bytes(count)), Repeat.PATIENT_READ);
        return jobs(ids.stream().map(ScriptValues::text).toList());
    }

    /** Jobs by id, without the unknown ones. */
    List<StoredJob> jobs(List<String> ids) {
        List<StoredJob> jobs = new ArrayList<>();
        int asked = 0;
        while (asked < ids.size()) {
            List<String> jobKeys =
                    ids.subList(asked, ids.size()).stream().map(keys::job).toList();
            for (Object item :
                    (List<?>) redis.eval(JOBS, jobKeys, List.of(bytes(QueueStore.MAX_BYTES)), Repeat.PATIENT_READ)) {
                if (item instanceof List<?> job) {
                    jobs.add(stored(ids.get(asked), job));
                }
                asked++;
            }
        }
        return jobs;
    }

    private static StoredJob stored(String id, List<?> job) {
        return new StoredJob(
                id,
                text(job.get(0)),
                text(job.get(1)),
                text(job.get(2)),
                text(job.get(3)),
                (byte[]) job.get(4),
                text(job.get(5)));
    }
}
