package io.redtier.runtime.load;

/** How the wait of a caller ends. A {@link Load} means that the caller is to load the value now. */
public sealed interface Turn permits Load, Turn.Shared, Turn.Failed, Turn.Retry {

    /**
     * The result of another caller's load.
     *
     * @param value  in a form that no caller can change
     * @param cached whether it was also stored in Redis
     */
    record Shared(Object value, boolean cached) implements Turn {}

    /** @param cause a {@link io.redtier.runtime.LoadRejectedException}, or the failure of a shared load */
    record Failed(Throwable cause) implements Turn {}

    /** The caller has no result yet. */
    enum Retry implements Turn {
        /** A load that the caller could not share has ended, so the value may be cached now. */
        READ_AGAIN,
        /** The key's values cannot be shared, so the caller needs a load of its own. */
        ALONE
    }
}
