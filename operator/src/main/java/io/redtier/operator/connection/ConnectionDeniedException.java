package io.redtier.operator.connection;

import io.redtier.crds.conditions.Reason;
import redis.clients.jedis.exceptions.JedisException;

/** Thrown when the operator must not use a server on behalf of a {@link Requester}. */
public final class ConnectionDeniedException extends JedisException {

    private static final long serialVersionUID = 1;

    private final transient Reason reason;

    /** @param reason for the condition {@code Ready} of the ExternalRedis */
    public ConnectionDeniedException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
