package io.redtier.runtime.redis;

import io.redtier.runtime.thread.DaemonThreads;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.providers.SentineledConnectionProvider;
import redis.clients.jedis.util.Delay;

/**
 * Connects to the primary that sentinels name. Fixes a thread leak of Jedis' own provider: a sentinel listener that is
 * shut down before it has started runs for ever, which happens when the primary is down and the client is discarded at
 * once.
 */
final class SentinelConnections extends SentineledConnectionProvider {
    private static final int TRIES = 200;

    SentinelConnections(
            String primary,
            JedisClientConfig config,
            ConnectionPoolConfig pool,
            Set<HostAndPort> sentinels,
            JedisClientConfig sentinelConfig,
            Delay again) {
        super(primary, config, pool, sentinels, sentinelConfig, again);
    }

    @Override
    protected SentinelConnectionFactory defaultSentinelConnectionFactory() {
        return QuietSentinel::new;
    }

    @Override
    public void close() {
        super.close();
        List<SentinelListener> listeners = List.copyOf(sentinelListeners);
        DaemonThreads.create(() -> listeners.forEach(SentinelConnections::end), "redtier-sentinels-end")
                .start();
    }

    private static void end(SentinelListener listener) {
        try {
            for (int i = 0; i < TRIES && listener.isAlive(); i++) {
                listener.shutdown();
                TimeUnit.MILLISECONDS.timedJoin(listener, 50);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * A sentinel sends nothing between failovers, so its subscription times out regularly. Jedis would log that as a lost
     * connection. When the subscription returns normally instead, Jedis reconnects at once and asks for the primary
     * again, which fails and is logged if the sentinel is really gone.
     */
    private static final class QuietSentinel extends Jedis {
        QuietSentinel(HostAndPort address, JedisClientConfig config) {
            super(address, config);
        }

        @Override
        public void subscribe(JedisPubSub subscription, String... channels) {
            try {
                super.subscribe(subscription, channels);
            } catch (JedisConnectionException e) {
                if (!(e.getCause() instanceof SocketTimeoutException)) {
                    throw e;
                }
            }
        }
    }
}
