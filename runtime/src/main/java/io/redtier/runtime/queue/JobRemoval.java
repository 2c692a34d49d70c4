package io.redtier.runtime.queue;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;
import static io.redtier.runtime.redis.script.ScriptValues.isOne;

import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.script.Script;
import java.util.List;

/** Removes jobs that no worker runs, by ID: dead letters, and jobs that are waiting or delayed. */
record JobRemoval(RedisConnection redis, QueueKeys keys) {
    private static final Script DEAD = Script.load("queue_remove_dead", "queue_dead");
    private static final Script CANCEL = Script.load("queue_clock", "queue_cancel");

    /** Removes a job from the dead letters, to retry or discard it; false if it is none. */
    boolean takeDead(String id, boolean again) {
        return isOne(redis.eval(
                DEAD,
                List.of(keys.ready(), keys.dead(), keys.job(id)),
                List.of(bytes(id), bytes(again ? 1 : 0), bytes(keys.base())),
                Repeat.PATIENT_ONCE));
    }

    /** Deletes a dead letter, and counts that in Redis; false if it is none. */
    boolean deleteSurplus(String id) {
        return isOne(redis.eval(
                DEAD,
                List.of(keys.ready(), keys.dead(), keys.job(id), keys.meta()),
                List.of(bytes(id), bytes(0), bytes(keys.base())),
                Repeat.UNSAFE));
    }

    /** Deletes a waiting or delayed job; false if it is neither. Can take one round trip for each 1000 waiting jobs. */
    boolean cancel(String id) {
        List<String> named = List.of(keys.ready(), keys.delayed(), keys.meta(), keys.job(id), keys.leases());
        Object reply = bytes("");
        while (reply instanceof byte[] cursor) {
            reply = redis.eval(CANCEL, named, List.of(bytes(id), cursor), Repeat.PATIENT_ONCE);
        }
        return isOne(reply);
    }
}
