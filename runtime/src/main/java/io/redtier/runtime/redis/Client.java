package io.redtier.runtime.redis;

import io.redtier.runtime.redis.dispatch.PooledExecutor;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A Jedis client, and the primary that it was made for. When the client follows the sentinels to another primary, {@link #moved} gives a
 * new instance, so that late failures of the former primary are not attributed to its successor. Immutable.
 */
final class Client {
    private static final String RUN_ID = "run_id:";

    private final UnifiedJedis jedis;
    private final Primaries primaries;
    /** Null unless sentinels name the primary. */
    private final SentinelConnections sentinels;
    /** Null in Cluster mode. */
    private final PooledExecutor executor;
    /** The primary that the sentinels had named; null without sentinels. */
    private final HostAndPort named;
    /** Identifies the server process behind a fixed address; null if unknown. */
    private final String runId;

    Client(
            UnifiedJedis jedis,
            Primaries primaries,
            SentinelConnections sentinels,
            PooledExecutor executor,
            String runId) {
        this.jedis = jedis;
        this.primaries = primaries;
        this.sentinels = sentinels;
        this.executor = executor;
        this.named = sentinels == null ? null : sentinels.primary();
        this.runId = runId;
    }

    UnifiedJedis jedis() {
        return jedis;
    }

    Primaries primaries() {
        return primaries;
    }

    boolean hasSentinels() {
        return sentinels != null;
    }

    /** Returns the client after it has answered a PING, and throws otherwise. */
    Client connected() {
        jedis.ping();
        boolean fixedAddress = sentinels == null && executor != null && !executor.isSharded();
        return fixedAddress ? new Client(jedis, primaries, null, executor, readRunId()) : this;
    }

    private String readRunId() {
        try {
            return jedis.info("server")
                    .lines()
                    .filter(line -> line.startsWith(RUN_ID))
                    .findFirst()
                    .orElse(null);
        } catch (JedisException e) {
            // A proxy may not offer INFO, and a user may lack the permission. A timeout then replaces the client.
            return null;
        }
    }

    /** Returns whether the connections have followed an announcement of the sentinels to another primary. */
    boolean hasMoved() {
        return sentinels != null && !named.equals(sentinels.primary());
    }

    /** Returns this client for the primary that its connections have moved to, and lets waiting writes go there. */
    Client moved() {
        executor.endPause();
        return new Client(jedis, primaries, sentinels, executor, null);
    }

    /** Returns this client for further use after a timeout. */
    Client kept() {
        executor.closeDoubtfulConnections();
        return this;
    }

    /** Asks the sentinels, and returns whether they name another primary. Returns false if none answers. */
    boolean isDeposed() {
        try {
            return !sentinels.askForPrimary().equals(named);
        } catch (JedisException e) {
            return false;
        }
    }

    /** Returns whether both clients certainly lead to the same primary. */
    boolean hasSamePrimary(Client other) {
        return sentinels != null ? named.equals(other.named) : runId != null && runId.equals(other.runId);
    }
}
