package io.redtier.runtime.redis;

import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.dispatch.BulkCall;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptCall;
import java.util.List;

/** Pipelines many calls of one script in one round trip, on a Redis Cluster in one per node. Stateless. */
public final class ScriptBatch {
    private ScriptBatch() {}

    /**
     * One call.
     *
     * @param keys keys, all of one slot
     * @param args arguments
     */
    public record Call(List<String> keys, List<byte[]> args) {}

    /**
     * Runs the calls, each of which must be safe to repeat. What the server does not know of the script (yet, or after
     * a failover) is sent again with its source, which is a second round trip.
     *
     * @return the replies in the order of the calls, each as of {@link RedisConnection#eval}
     */
    public static List<Object> run(RedisConnection redis, Script script, List<Call> calls) {
        return run(redis, script, calls, Repeat.SAFE);
    }

    public static List<Object> run(RedisConnection redis, Script script, List<Call> calls, Repeat repeat) {
        if (calls.isEmpty()) {
            return List.of();
        }
        BulkCall all = new BulkCall(calls.stream()
                .map(call -> new ScriptCall(script, call.keys(), call.args(), null))
                .map(call -> repeat.reads() ? call.readOnly() : call)
                .toList());
        return redis.call(calls.get(0).keys().get(0), all::executeOrThrow, repeat);
    }
}
