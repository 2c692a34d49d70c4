package io.redtier.runtime.redis;

import io.redtier.runtime.redis.flow.Backoff;
import io.redtier.runtime.redis.reconnect.OutageLog;
import io.redtier.runtime.thread.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.providers.ConnectionProvider;

/**
 * Connects to the primary that sentinels name, and follows their announcements. Jedis's own provider logs every attempt, and leaks a
 * thread if it is closed immediately. Thread-safe.
 */
final class SentinelConnections implements ConnectionProvider {
    private final String name;
    private final JedisClientConfig config;
    private final ConnectionPoolConfig poolConfig;
    private final Set<HostAndPort> sentinels;
    private final JedisClientConfig sentinelConfig;
    private final Subscriptions announcements = new Subscriptions(Duration.ZERO);
    private volatile NodePool primary;

    /** Throws as {@link #askForPrimary} does. */
    SentinelConnections(
            String name,
            JedisClientConfig config,
            ConnectionPoolConfig poolConfig,
            Set<HostAndPort> sentinels,
            JedisClientConfig sentinelConfig,
            OutageLog log) {
        this.name = name;
        this.config = config;
        this.poolConfig = poolConfig;
        this.sentinels = sentinels;
        this.sentinelConfig = sentinelConfig;
        this.primary = new NodePool(askForPrimary(), config, poolConfig);
        for (HostAndPort sentinel : sentinels) {
            Listener listener = new Listener(sentinel, log.part("sentinel " + sentinel));
            DaemonThreads.create(listener, "redtier-sentinel-[" + sentinel + "]")
                    .start();
        }
    }

    HostAndPort primary() {
        return primary.address();
    }

    /** Returns the primary that the first responsive sentinel names, or throws. The subscribed sentinel may have missed a failover. */
    HostAndPort askForPrimary() {
        JedisException failure = null;
        for (HostAndPort address : sentinels) {
            try (Connection sentinel = new Connection(address, sentinelConfig)) {
                return ask(sentinel);
            } catch (JedisException e) {
                failure = e;
            }
        }
        throw new JedisConnectionException(
                "none of the sentinels " + sentinels + " names the primary " + name, failure);
    }

    private HostAndPort ask(Connection sentinel) {
        List<String> address = new Jedis(sentinel).sentinelGetMasterAddrByName(name);
        if (address == null || address.size() != 2) {
            throw new JedisException("the sentinel does not monitor " + name + "; check the name of the primary");
        }
        return new HostAndPort(address.get(0), Integer.parseInt(address.get(1)));
    }

    private void moveTo(HostAndPort address) {
        NodePool former;
        synchronized (this) {
            former = primary;
            if (announcements.isClosed() || former.address().equals(address)) {
                return;
            }
            primary = new NodePool(address, config, poolConfig);
        }
        former.close();
    }

    @Override
    public Connection getConnection() {
        return primary.getResource();
    }

    @Override
    public Connection getConnection(CommandArguments command) {
        return getConnection();
    }

    @Override
    public Map<HostAndPort, NodePool> getConnectionMap() {
        return primary.getConnectionMap();
    }

    @Override
    public void close() {
        synchronized (this) {
            announcements.close();
        }
        primary.close();
    }

    /** A sentinel is silent between failovers, so the subscription times out regularly, which is no failure. */
    private final class Listener implements Runnable {
        private final HostAndPort sentinel;
        private final OutageLog log;
        private long failures;

        Listener(HostAndPort sentinel, OutageLog log) {
            this.sentinel = sentinel;
            this.log = log;
        }

        @Override
        public void run() {
            while (!announcements.isClosed()) {
                try {
                    announcements.run(sentinel, sentinelConfig, own -> moveTo(ask(own)), switches(), "+switch-master");
                } catch (RuntimeException | Error e) {
                    if (!announcements.isClosed()) {
                        log.failed(e);
                        LockSupport.parkNanos(
                                Backoff.pause(failures++, Backoff.LONGEST).toNanos());
                    }
                }
            }
        }

        private JedisPubSub switches() {
            return new JedisPubSub() {
                @Override
                public void onSubscribe(String channel, int count) {
                    failures = 0;
                    log.recovered();
                }

                @Override
                public void onMessage(String channel, String message) {
                    // The name, and the host and port of the former and of the new primary.
                    String[] words = message.split(" ", -1);
                    if (words.length >= 5 && words[0].equals(name)) {
                        moveTo(new HostAndPort(words[3], Integer.parseInt(words[4])));
                    }
                }
            };
        }
    }
}
