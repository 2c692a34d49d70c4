package io.redtier.runtime.trace;

/** A span of the library, or the context of a caller. Thread-safe. */
public interface TraceSpan {
    /** Makes this context the current one of the calling thread, until the scope is closed. */
    Scope enter();

    /** Returns whether this context belongs to a sampled trace. */
    boolean isSampled();

    /**
     * Starts a child span. Outside a sampled trace, the result only carries this context.
     *
     * @param target the name of the cache, lock, limit or queue, never a key; null if there is none
     */
    TraceSpan child(Operation operation, String target);

    /** Sets an attribute. */
    default void set(String attribute, String value) {}

    /** Sets a numeric attribute. */
    default void set(String attribute, long value) {}

    /** Returns the W3C {@code traceparent} of a sampled span, or null. For a caller's context it may always be null. */
    default String traceParent() {
        return null;
    }

    /**
     * Ends the span.
     *
     * @param errorType the class of the failure, or null. Messages are never recorded, because they quote keys
     */
    default void end(String errorType) {}

    /** Restores the previous context of the thread. */
    interface Scope extends AutoCloseable {
        Scope NONE = () -> {};

        @Override
        void close();
    }
}
