package io.redtier.operator.externalredis;

import io.redtier.crds.conditions.Reason;

/** Why an ExternalRedis can't be used as its spec says. */
public final class Obstacle extends Exception {

    private static final long serialVersionUID = 1;

    private final transient Reason reason;

    /**
     * @param reason of the condition
     * @param message what is wrong, and what to write instead
     */
    public Obstacle(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
