package io.redtier.runtime;

/** Thrown when a change is refused because too many are pending. */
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
}
