package io.redtier.operator.rediscluster.plan;

/**
 * A primary and the sentinels' configuration epoch in which it became the primary. Of two primaries, the one with the
 * higher epoch has the valid history. Immutable.
 *
 * @param replicationId the primary's replication ID; empty until the primary has been observed after its election
 */
public record PrimaryEpoch(String pod, long epoch, String replicationId) {

    /** Returns whether the operator is electing this primary, which must be stored before clients can write to it. */
    public boolean isElection() {
        return replicationId.isEmpty();
    }
}
