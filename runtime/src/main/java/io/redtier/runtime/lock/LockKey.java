package io.redtier.runtime.lock;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;
import static io.redtier.runtime.redis.script.ScriptValues.isOne;

import io.redtier.runtime.LockExplanation;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.ReplicatedReply;
import io.redtier.runtime.redis.pubsub.Subscription.Topic;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptCall;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Acquires, renews and releases one lock in Redis. Each method is one round trip at most.
 *
 * @param redis   the connection
 * @param prefix  of all keys of its policy
 * @param key     of the lock
 * @param floor   key of the highest fencing token in its slot
 * @param channel where releases are published
 */
record LockKey(RedisConnection redis, String prefix, String key, String floor, String channel) {
    private static final Script ACQUIRE = Script.load("memory", "lock_acquire");
    private static final Script RENEW = Script.load("lock_renew");
    private static final Script EXPLAIN = Script.load("lock_explain");
    private static final Script RELEASE = Script.load("lock_release");
    /** Ttl of the highest token since its last change: longer than any clock steps back. */
    private static final byte[] FLOOR_TTL_MILLIS = bytes(Duration.ofDays(30).toMillis());
    /** Prefix of owners in format 2; those of format 1 are a plain UUID. */
    private static final String FORMAT = "2:";

    /**
     * The reply to an acquire.
     *
     * @param taken    whether the caller has the lock
     * @param number   the fencing token (0: none) if it was acquired, else milliseconds until the current lease ends
     * @param replicas how many replicas acknowledged it, if requested
     */
    record Answer(boolean taken, long number, long replicas) {
        static Answer of(Object reply, long replicas) {
            return reply instanceof Long token
                    ? new Answer(true, token, replicas)
                    : new Answer(false, (Long) ((List<?>) reply).get(0), replicas);
        }
    }

    static LockKey of(RedisConnection redis, LockEntry policy, String lock, String key) {
        String name = KeySchema.lockKey(policy.keyPrefix(), lock, key);
        return new LockKey(
                redis,
                policy.keyPrefix(),
                name,
                KeySchema.fenceFloorKey(policy.keyPrefix(), redis.slotTag(name)),
                KeySchema.lockChannel(policy.keyPrefix(), lock));
    }

    /** Whether both are the same key in the same Redis, whatever the connection. */
    boolean isSameAs(LockKey other) {
        return key.equals(other.key) && redis.current() == other.redis.current();
    }

    /** A random owner. */
    static String newOwner() {
        return FORMAT + UUID.randomUUID();
    }

    /** Reports that this process holds the lock for at least this long. */
    void noteHeld(Duration lease) {
        redis.noteUnfinished(prefix, lease);
    }

    Topic topic() {
        return new Topic(redis, channel);
    }

    /**
     * Acquires the lock if it is free.
     *
     * @param above the new fencing token must be higher; 0: any
     * @param orphans owners whose locks the caller may take over
     */
    Answer acquire(String owner, LockEntry policy, long above, List<String> orphans) {
        ScriptCall call = acquireCall(owner, policy, above, orphans);
        ReplicatedReply answer = policy.minReplicasAcked() == 0
                ? new ReplicatedReply(redis.eval(call, Repeat.PATIENT), 0)
                : redis.evalAcknowledged(
                        ACQUIRE, call.keys(), call.args(), policy.minReplicasAcked(), reply -> Answer.of(reply, 0)
                                .taken());
        return Answer.of(answer.reply(), answer.replicas());
    }

    /** The call of {@link #acquire}, whose reply is for {@link Answer#of}. */
    ScriptCall acquireCall(String owner, LockEntry policy, long above, List<String> orphans) {
        List<byte[]> arguments = new ArrayList<>(4 + orphans.size());
        arguments.add(bytes(owner));
        arguments.add(bytes(policy.lease().toMillis()));
        arguments.add(FLOOR_TTL_MILLIS);
        arguments.add(bytes(above));
        orphans.forEach(orphan -> arguments.add(bytes(orphan)));
        List<String> keys = policy.fencing() ? List.of(key, floor, KeySchema.fenceKey(key)) : List.of(key);
        return new ScriptCall(ACQUIRE, keys, arguments, null);
    }

    LockExplanation explain(String lock, String ofKey, LockEntry policy) {
        List<?> reply = (List<?>)
                redis.eval(EXPLAIN, List.of(key, floor, KeySchema.fenceKey(key)), List.of(), Repeat.PATIENT_READ);
        long left = (Long) reply.get(0);
        return new LockExplanation(
                lock,
                ofKey,
                policy,
                key,
                redis.slotOf(key),
                left < 0 ? null : Duration.ofMillis(left),
                Long.parseLong(new String((byte[]) reply.get(1), StandardCharsets.US_ASCII)));
    }

    boolean renew(String owner, Duration lease) {
        return isOne(redis.evalWithin(renewCall(owner, lease), lease.dividedBy(2)));
    }

    /** Replies 1 if the owner holds the lock. */
    ScriptCall renewCall(String owner, Duration lease) {
        return new ScriptCall(RENEW, List.of(key), List.of(bytes(owner), bytes(lease.toMillis())), null);
    }

    /** Releases the lock; returns whether the owner held it. */
    boolean release(String owner) {
        return isOne(redis.evalWithin(releaseCall(owner), ConnectionSettings.SWITCHOVER));
    }

    /** Replies 1 if the owner held the lock. */
    ScriptCall releaseCall(String owner) {
        return new ScriptCall(RELEASE, List.of(key), List.of(bytes(owner), bytes(channel)), null);
    }
}
