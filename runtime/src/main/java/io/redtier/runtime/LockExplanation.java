package io.redtier.runtime;

import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.document.values.Durations;
import java.time.Duration;

/**
 * The state of one key of a lock at one moment.
 *
 * @param lock      name of the lock
 * @param key       the key, without prefix
 * @param policy    its entry in the document
 * @param redisKey  the key in Redis
 * @param slot      slot of that key; null where the Redis cluster has no slots
 * @param leaseLeft remaining lease of the current owner unless it is renewed; null: the lock is free
 * @param lastToken the fencing token that Redis handed out to the present owner; while the lock is free, a number that
 *                  no token of this key has surpassed; 0: none in the last 30 days. Threads to which the owner's
 *                  process passed the lock on have up to 15 more
 */
public record LockExplanation(
        String lock, String key, LockEntry policy, String redisKey, Integer slot, Duration leaseLeft, long lastToken) {
    /** One line for people. */
    @Override
    public String toString() {
        return "lock " + lock + ", key " + key + " (" + redisKey + (slot == null ? "" : ", slot " + slot) + "): "
                + (leaseLeft == null ? "free" : "held, expires in " + Durations.format(leaseLeft) + " unless renewed")
                + (lastToken == 0 ? "" : ", last fencing token " + lastToken)
                + "; policy " + policy.policy() + ", lease " + Durations.format(policy.lease()) + ", on "
                + policy.cluster();
    }
}
