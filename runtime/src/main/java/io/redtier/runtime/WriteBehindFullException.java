package io.redtier.runtime;

import org.jetbrains.annotations.ApiStatus;

/** Thrown when a change is rejected because too many changes are pending or have become dead letters. */
public final class WriteBehindFullException extends RuntimeException {
    /**
     * @param cache name of the cache
     * @param most  {@code maxPending} of its policy
     */
    public WriteBehindFullException(String cache, long most) {
        super("cache \"" + cache + "\" rejected the change because the pending changes in this key's"
                + " partition have reached the limit set by maxPending (" + most
                + "); try again later, and check that a process calls flushWith and that its writer keeps up");
    }

    private WriteBehindFullException(String message) {
        super(message);
    }

    /** Returns the exception for a partition that would have room without its dead letters. */
    @ApiStatus.Internal
    public static WriteBehindFullException ofDeadLetters(String cache, long most) {
        return new WriteBehindFullException(
                "cache \"" + cache + "\" rejected the change because this key's partition has"
                        + " too many dead letters, which count toward maxPending (" + most
                        + ") together with the pending changes;"
                        + " read their errors with WriteBehind.dead, fix the cause, and requeue or discard them, or raise maxPending");
    }
}
