package io.redtier.operator.externalredis;

/** Why an ExternalRedis can't be used as its spec says. */
public final class Obstacle extends Exception {

    private static final long serialVersionUID = 1;

    private final String reason;

    /**
     * @param reason of the condition
     * @param message what is wrong, and what to write instead
     */
    public Obstacle(String reason, String message) {
        super(message);
        this.reason = reason;
    }

    public String reason() {
        return reason;
    }
}
