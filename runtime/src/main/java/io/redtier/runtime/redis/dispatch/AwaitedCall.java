package io.redtier.runtime.redis.dispatch;

import java.time.Duration;
import redis.clients.jedis.CommandObject;

/** A command that waits longer than the command timeout for its reply, because it must not be sent twice. Immutable. */
public final class AwaitedCall<T> extends CommandObject<T> {
    private final CommandObject<T> command;
    private final Duration timeout;

    private AwaitedCall(CommandObject<T> command, Duration timeout) {
        super(null, command.getBuilder());
        this.command = command;
        this.timeout = timeout;
    }

    /** Returns the command unchanged if it has no time to wait. */
    public static <T> CommandObject<T> of(CommandObject<T> command, Duration timeout) {
        return timeout.compareTo(Duration.ZERO) > 0 ? new AwaitedCall<>(command, timeout) : command;
    }

    /** Returns the command to send. */
    public static <T> CommandObject<T> unwrap(CommandObject<T> call) {
        return call instanceof AwaitedCall<T> awaited ? awaited.command : call;
    }

    /** Returns the longer of a call's own timeout and {@code least}. */
    static Duration timeout(CommandObject<?> call, Duration least) {
        return call instanceof AwaitedCall<?> awaited && awaited.timeout.compareTo(least) > 0 ? awaited.timeout : least;
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
