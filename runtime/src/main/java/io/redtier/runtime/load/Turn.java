package io.redtier.runtime.load;

import io.redtier.runtime.RedisUnavailableException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** What a caller that has missed a key does next. A {@link Load} means that the caller is to load the value now. */
public sealed interface Turn
        permits Load, Turn.Ask, Turn.Found, Turn.Unavailable, Turn.Shared, Turn.Failed, Turn.Alone {

    Turn ALONE = new Alone();

    /** The caller asks Redis for the value or its lease, on behalf of all callers. It must call one of these methods. */
    non-sealed interface Ask extends Turn {

        /** Reports that Redis has no value, and returns the caller's next turn. */
        CompletableFuture<Turn> reply(LeaseAnswer answer);

        /**
         * Ends the caller's wait.
         *
         * @param forOthers a {@link Found} or {@link Unavailable}; null if another caller is to ask
         */
        void finish(Turn forOthers);
    }

    /** Another caller has found a value in Redis, with a request that it sent after this caller had begun to wait. */
    record Found(Object value) implements Turn {}

    /** Another caller could not reach Redis. */
    record Unavailable(RedisUnavailableException cause) implements Turn {}

    /**
     * The result of another caller's load.
     *
     * @param value  in a form that no caller can change
     * @param cached whether it was also stored in Redis
     */
    record Shared(Object value, boolean cached) implements Turn {}

    /**
     * @param cause a {@link io.redtier.runtime.LoadRejectedException}, or the failure of a shared load
     * @param bulkKeys the keys of the query if it was a bulk load; otherwise empty
     */
    record Failed(Throwable cause, Set<String> bulkKeys) implements Turn {

        public Failed(Throwable cause) {
            this(cause, Set.of());
        }

        /** Returns false if a key that the caller does not read may have caused the failure. */
        public boolean concerns(Set<String> callersKeys) {
            return callersKeys.containsAll(bulkKeys);
        }
    }

    /** Waiting has no purpose any more, so the caller needs a load of its own. */
    record Alone() implements Turn {}
}
