package io.redtier.runtime.redis;

import io.redtier.runtime.thread.DaemonThreads;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** Runs the subscriptions of one Redis cluster, each over its own connection. Thread-safe. */
final class Subscriptions {
    private static final Logger LOG = LoggerFactory.getLogger(Subscriptions.class);

    private final Set<SubscriberConnection> running = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /**
     * Runs a subscription until it ends or is silent for too long; blocks its thread.
     *
     * @throws JedisException if the connection breaks
     */
    void run(HostAndPort address, JedisClientConfig config, JedisPubSub subscription, String... channels) {
        // Not from the pool, which is for calls.
        SubscriberConnection own = new SubscriberConnection(address, config, subscription);
        running.add(own);
        try {
            if (!closed) {
                subscription.proceed(own, channels);
            }
        } catch (JedisException e) {
            if (!own.ended && !(e.getCause() instanceof SocketTimeoutException)) {
                throw e;
            }
            LOG.debug("the subscription to {} was disconnected or stopped responding", List.of(channels));
        } finally {
            running.remove(own);
            own.end();
        }
    }

    /** Pings all subscriptions. */
    void pingAll() {
        running.forEach(connection -> act(connection.subscription, JedisPubSub::ping));
    }

    /** Ends the subscriptions on some nodes by closing their sockets: a node that hangs would not confirm UNSUBSCRIBE. */
    void disconnect(Predicate<HostAndPort> nodes) {
        for (SubscriberConnection connection : List.copyOf(running)) {
            if (nodes.test(connection.node) && running.remove(connection)) {
                // Closing a TLS socket can wait for the node.
                DaemonThreads.create(connection::end, "redtier-unsubscribe").start();
            }
        }
    }

    /** Ends all subscriptions, including those that are still connecting. */
    void close() {
        closed = true;
        disconnect(node -> true);
    }

    boolean isClosed() {
        return closed;
    }

    static void end(JedisPubSub subscription) {
        act(subscription, JedisPubSub::unsubscribe);
    }

    /** One at a time, since all of them write to the same connection. */
    static void act(JedisPubSub subscription, Consumer<JedisPubSub> command) {
        synchronized (subscription) {
            try {
                if (subscription.isSubscribed()) {
                    command.accept(subscription);
                }
            } catch (JedisException e) {
                LOG.debug("a subscription had already lost its connection", e);
            }
        }
    }

    private static final class SubscriberConnection extends Connection {
        private final HostAndPort node;
        private final JedisPubSub subscription;
        private volatile boolean ended;

        SubscriberConnection(HostAndPort node, JedisClientConfig config, JedisPubSub subscription) {
            super(node, config);
            this.node = node;
            this.subscription = subscription;
        }

        /** For a command on a closed connection, Jedis would open a socket that is never read or closed. */
        @Override
        public void connect() {
            if (ended) {
                throw new JedisConnectionException("the subscription has ended");
            }
            super.connect();
        }

        void end() {
            ended = true;
            try {
                forceDisconnect();
            } catch (IOException e) {
                LOG.debug("the connection of a subscription did not close cleanly", e);
            }
        }
    }
}
