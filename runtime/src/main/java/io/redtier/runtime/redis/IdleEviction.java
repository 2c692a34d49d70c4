package io.redtier.runtime.redis;

import java.time.Duration;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.EvictionConfig;
import org.apache.commons.pool2.impl.EvictionPolicy;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Closes the idle connections of a pool, and pings each once halfway to that time. The pool's own test would also ping connections
 * that are in regular use, and a caller would open another connection meanwhile. Thread-safe.
 */
public record IdleEviction(Duration maxIdle) implements EvictionPolicy<Connection> {
    /** As long as possible, because TLS handshakes cost Redis CPU time, but the connections of a burst close within a minute. */
    public static final Duration MAX_IDLE = Duration.ofSeconds(40);

    private static final int CHECKS = 8;

    void applyTo(ConnectionPoolConfig pool) {
        pool.setTestWhileIdle(false);
        pool.setTimeBetweenEvictionRuns(maxIdle.dividedBy(CHECKS));
        pool.setEvictionPolicy(this);
    }

    @Override
    public boolean evict(EvictionConfig config, PooledObject<Connection> pooled, int idleCount) {
        long checks = pooled.getIdleDuration().multipliedBy(CHECKS).dividedBy(maxIdle);
        try {
            return checks >= CHECKS
                    || (checks == CHECKS / 2 && !pooled.getObject().ping());
        } catch (JedisException e) {
            return true;
        }
    }
}
