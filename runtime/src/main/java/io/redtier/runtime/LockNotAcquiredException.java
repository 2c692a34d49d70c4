package io.redtier.runtime;

import io.redtier.runtime.mask.Masks;
import org.jetbrains.annotations.ApiStatus;

/** Thrown when another owner kept the lock. */
public final class LockNotAcquiredException extends RuntimeException {
    /**
     * @param lock name of the lock
     * @param key  its key
     */
    public LockNotAcquiredException(String lock, String key) {
        super("lock \"" + lock + "\" of key \"" + Masks.text(key) + "\" is held by another owner; try again later");
    }

    private LockNotAcquiredException(String message) {
        super(message);
    }

    /** Returns the exception for a transaction that waits for a key while another one waits for a key that it holds. */
    @ApiStatus.Internal
    public static LockNotAcquiredException deadlock(String lock, String key, String heldLock, String heldKey) {
        return new LockNotAcquiredException("deadlock: this transaction waits for lock \"" + lock + "\" of key \""
                + Masks.text(key) + "\", whose owner waits for this transaction's lock \"" + heldLock + "\" of key \""
                + Masks.text(heldKey) + "\"; retry the transaction, and take keys in the same order everywhere");
    }
}
