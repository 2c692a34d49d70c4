package io.redtier.operator.rediscluster.redis.steps;

import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.Connections;
import io.redtier.operator.rediscluster.redis.Info;
import io.redtier.operator.rediscluster.redis.NodeIdentity;
import io.redtier.runtime.protocol.SentinelEntry;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.IOUtils;

/** Session with one sentinel for the time of a failover, which reconnects after a failure. Not thread-safe. */
final class SentinelSession implements AutoCloseable {

    /** What a failover goes through before a replica is told to lead. */
    private static final Set<String> BEFORE_PROMOTION = Set.of("wait_start", "select_slave", "send_slaveof_noone");

    private final Connections connections;
    private final SentinelView sentinel;
    private final ClusterCredentials credentials;
    private Jedis jedis;

    SentinelSession(Connections connections, SentinelView sentinel, ClusterCredentials credentials) {
        this.connections = connections;
        this.sentinel = sentinel;
        this.credentials = credentials;
    }

    /**
     * The connection, which stays this object's own.
     *
     * @throws JedisException if the sentinel does not answer or is another one by now
     */
    Jedis open() {
        if (jedis == null) {
            Jedis fresh = connections.sentinel(sentinel.ip(), credentials);
            try {
                NodeIdentity.require(fresh, sentinel.pod(), sentinel.uid());
            } catch (RuntimeException e) {
                fresh.close();
                throw e;
            }
            jedis = fresh;
        }
        return jedis;
    }

    /** Returns what the sentinel knows about the primary. */
    SentinelEntry primary() {
        return new SentinelEntry(open().sentinelMaster(credentials.primaryName()));
    }

    void setDownAfter(long millis) {
        open().sentinelSet(credentials.primaryName(), Map.of("down-after-milliseconds", String.valueOf(millis)));
    }

    /** Where the primary is by its word; empty when it does not answer now. */
    Optional<String> primaryAddress() {
        try {
            return Optional.of(open().sentinelGetMasterAddrByName(credentials.primaryName())
                    .get(0));
        } catch (JedisException e) {
            close();
            return Optional.empty();
        }
    }

    /** How far a failover has come that it was asked for. */
    enum Progress {
        /** It has not begun, or was given up. */
        NONE,
        /** It has begun, and nothing happens: in TILT a sentinel does not act. No replica was promoted. */
        HALTED,
        /** It goes on, or is done, or the sentinel does not answer now. */
        POSSIBLE
    }

    /** @param ip where the primary was */
    Progress progress(String ip) {
        try {
            SentinelEntry primary = primary();
            if (!ip.equals(primary.address().host())) {
                return Progress.POSSIBLE;
            }
            if (!primary.isFailingOver()) {
                return Progress.NONE;
            }
            return BEFORE_PROMOTION.contains(primary.text("failover-state")) && isTilted(open())
                    ? Progress.HALTED
                    : Progress.POSSIBLE;
        } catch (JedisException e) {
            close();
            return Progress.POSSIBLE;
        }
    }

    /** Ends a failover that has not promoted anybody, which a sentinel would else carry out when its TILT is over. */
    void forgetFailover() {
        open().sentinelReset(credentials.primaryName());
    }

    /** Whether it has lost its sense of time: for 30 s it says OK to a failover then and does nothing. */
    static boolean isTilted(Jedis sentinel) {
        return Info.parse(sentinel.info("sentinel")).isTilted();
    }

    /**
     * Whether it says that the primary is at {@code ip}, and nothing that speaks for a failover, by itself or by another
     * sentinel; false when it does not answer.
     */
    boolean isCalmlyWatching(String ip) {
        try {
            SentinelEntry primary = primary();
            return ip.equals(primary.address().host()) && !primary.isDown() && !primary.isFailingOver();
        } catch (JedisException e) {
            close();
            return false;
        }
    }

    @Override
    public void close() {
        // Closing flushes, which fails on a broken connection.
        IOUtils.closeQuietly(jedis);
        jedis = null;
    }
}
