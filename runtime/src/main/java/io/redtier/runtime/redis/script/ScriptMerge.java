package io.redtier.runtime.redis.script;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Merges waiting calls of one script into one call. Only calls with equal merges are merged. Immutable. */
public interface ScriptMerge {
    /**
     * Creates one call with the effect of several calls in sequence.
     *
     * @param calls one or more, in the order in which they came
     */
    Merged merge(List<ScriptCall> calls);

    /** A merged call. */
    interface Merged {
        /** What is sent. */
        ScriptCall call();

        /**
         * Splits the reply into those of the single calls, in their order.
         *
         * @param reply to the merged call
         * @return null for a call that was not executed, so that it must be sent by itself
         */
        List<@Nullable Object> deal(Object reply);
    }
}
