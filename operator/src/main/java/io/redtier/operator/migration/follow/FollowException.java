package io.redtier.operator.migration.follow;

import io.redtier.crds.conditions.Reason;

/** A problem that keeps a RedisCluster from following its source. The message includes the remedy. */
final class FollowException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient Reason reason;

    FollowException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    Reason reason() {
        return reason;
    }
}
