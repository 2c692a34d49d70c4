package io.redtier.runtime.limit;

import io.redtier.runtime.redis.script.ScriptCall;

/** A script call for one of the Redis clusters of the policy document. It is never repeated. */
interface ClusterCall {
    String cluster();

    ScriptCall script();

    /** Receives the reply, or the failure in its place. */
    default void answered(Object reply) {}
}
