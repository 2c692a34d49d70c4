package io.redtier.runtime.load;

import java.time.Duration;
import java.util.List;

/** How a {@link Fill} ends. */
public sealed interface Outcome<V> {

    /**
     * The loader's result, which is stored and passed to the waiting callers.
     *
     * @param atMost shortens the policy's TTL; null if nothing does
     * @param tags in addition to those of the cache's tagger
     */
    record Value<V>(V value, Duration atMost, List<String> tags) implements Outcome<V> {
        public Value(V value) {
            this(value, null, List.of());
        }
    }

    record Failed<V>(Throwable cause) implements Outcome<V> {}

    /**
     * The result is only for its caller, so the waiting callers run their own loads.
     *
     * @param outdates whether the stored value is to be removed
     */
    record Unshared<V>(boolean outdates) implements Outcome<V> {}

    /** There is no result, so the next caller loads. */
    record Abandoned<V>() implements Outcome<V> {}

    /** As {@link Abandoned}, before the origin was asked. No caller has waited for this load in vain. */
    record Declined<V>() implements Outcome<V> {}
}
