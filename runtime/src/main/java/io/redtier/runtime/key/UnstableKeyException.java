package io.redtier.runtime.key;

/** Says that another process could not recognize a key. The message names types, never data. */
public final class UnstableKeyException extends Exception {
    private final boolean hasEquals;

    UnstableKeyException(Class<?> type, String problem, boolean hasEquals) {
        super(
                "a key of type " + type.getName() + " " + problem
                        + "; use an identifying property as the key, such as key = \"#product.id\"",
                null,
                false,
                false);
        this.hasEquals = hasEquals;
    }

    /** Returns whether a key with a stable identity could be equal to this one. */
    public boolean mayEqualStableKey() {
        return hasEquals;
    }
}
