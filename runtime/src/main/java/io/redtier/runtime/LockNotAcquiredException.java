package io.redtier.runtime;

import io.redtier.runtime.mask.Masks;

/** Thrown when another owner kept the lock. */
public final class LockNotAcquiredException extends RuntimeException {
    /**
     * @param lock name of the lock
     * @param key  its key
     */
    public LockNotAcquiredException(String lock, String key) {
        super("lock \"" + lock + "\" of key \"" + Masks.text(key) + "\" is held by another owner; try again later");
    }
}
