package io.redtier.runtime;

import io.redtier.runtime.mask.Masks;

/** Thrown when too few replicas acknowledged a lock in time; it has been released again. */
public final class LockNotReplicatedException extends RuntimeException {
    /**
     * @param lock     name of the lock
     * @param key      its key
     * @param acked    how many replicas had it
     * @param required {@code minReplicasAcked} of the policy
     */
    public LockNotReplicatedException(String lock, String key, long acked, int required) {
        super("lock \"" + lock + "\" of key \"" + Masks.text(key) + "\" was released because it reached only " + acked
                + " of the "
                + required + " replicas that minReplicasAcked requires; try again later, and if the problem"
                + " persists, check that the replicas of the RedisCluster are running");
    }
}
