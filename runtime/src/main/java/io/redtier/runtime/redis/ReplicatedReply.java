package io.redtier.runtime.redis;

import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.health.Failure.Cause;
import io.redtier.runtime.redis.script.Script;
import java.time.Duration;
import java.util.List;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisNoScriptException;

/**
 * The reply of a script, and the number of replicas that have its writes.
 *
 * @param reply    as of {@link RedisConnection#eval}
 * @param replicas how many acknowledged in time (WAIT)
 */
public record ReplicatedReply(Object reply, long replicas) {
    /** One round trip: WAIT speaks of the writes of its own connection, so both go over the same one. */
    static ReplicatedReply eval(
            UnifiedJedis client, Script script, List<byte[]> keys, List<byte[]> args, int replicas, Duration patience) {
        try {
            return send(client, true, script, keys, args, replicas, patience);
        } catch (JedisNoScriptException e) {
            return send(client, false, script, keys, args, replicas, patience);
        }
    }

    private static ReplicatedReply send(
            UnifiedJedis client,
            boolean byHash,
            Script script,
            List<byte[]> keys,
            List<byte[]> args,
            int replicas,
            Duration patience) {
        try (AbstractPipeline opened = client.pipelined()) {
            if (!(opened instanceof Pipeline pipeline)) {
                throw new IllegalStateException("waiting for replicas is not supported in this Redis mode");
            }
            Response<Object> reply =
                    byHash ? pipeline.evalsha(script.sha(), keys, args) : pipeline.eval(script.source(), keys, args);
            Response<Long> acknowledged = pipeline.waitReplicas(replicas, patience.toMillis());
            pipeline.sync();
            return new ReplicatedReply(reply.get(), replicas(acknowledged));
        }
    }

    private static long replicas(Response<Long> acknowledged) {
        try {
            return acknowledged.get();
        } catch (JedisDataException e) {
            if (Failure.of(e).cause() != Cause.COMMAND_ERROR) {
                throw e;
            }
            throw new JedisDataException(
                    "minReplicasAcked needs the WAIT command, which the server rejects (" + e.getMessage()
                            + "); allow WAIT, or set minReplicasAcked to 0",
                    e);
        }
    }
}
