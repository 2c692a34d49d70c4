package io.redtier.runtime.redis;

import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.thread.DaemonThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** Runs the subscriptions of one Redis cluster, each over its own connection. Thread-safe. */
public final class Subscriptions {
    private static final Logger LOG = LoggerFactory.getLogger(Subscriptions.class);

    private final Set<SubscriberConnection> running = ConcurrentHashMap.newKeySet();
    private final Duration pongTimeout;
    private volatile boolean closed;

    Subscriptions(Duration commandTimeout) {
        // Short, because a near cache may be missing invalidations meanwhile.
        this.pongTimeout = commandTimeout.dividedBy(5);
    }

    /**
     * Runs a subscription until it ends or is silent for too long; blocks its thread.
     *
     * @param first uses the connection before it subscribes
     * @throws JedisException if the connection breaks
     */
    void run(
            HostAndPort address,
            JedisClientConfig config,
            Consumer<Connection> first,
            JedisPubSub subscription,
            String... channels) {
        // Not from the pool, which is for calls.
        SubscriberConnection own = new SubscriberConnection(address, config, subscription);
        running.add(own);
        try {
            if (!closed) {
                first.accept(own);
                subscription.proceed(own, channels);
            }
        } catch (JedisException e) {
            if (!own.ended && !Failure.of(e).isSilence()) {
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

    /** Pings the subscriptions on some nodes. For one thread at a time. */
    Pings ping(Predicate<HostAndPort> nodes) {
        List<SubscriberConnection> pinged =
                running.stream().filter(one -> nodes.test(one.node)).toList();
        for (SubscriberConnection connection : pinged) {
            connection.pong = new CountDownLatch(1);
            act(connection.subscription, JedisPubSub::ping);
        }
        return new Pings(pinged);
    }

    /** The subscriptions that were pinged. One that answers has missed no message of its node. */
    final class Pings {
        private final List<SubscriberConnection> pinged;

        private Pings(List<SubscriberConnection> pinged) {
            this.pinged = pinged;
        }

        /** Returns whether there are subscriptions, and all have answered within this time. */
        boolean awaitAll(Duration time) {
            long end = System.nanoTime() + time.toNanos();
            try {
                for (SubscriberConnection connection : pinged) {
                    if (!connection.pong.await(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                        return false;
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
            return !pinged.isEmpty();
        }

        /** Ends the subscriptions that do not answer soon, and returns false if there were some and none has answered. */
        boolean disconnectSilent() {
            if (pinged.isEmpty() || awaitAll(pongTimeout)) {
                return true;
            }
            List<SubscriberConnection> silent =
                    pinged.stream().filter(one -> one.pong.getCount() > 0).toList();
            silent.forEach(Subscriptions.this::disconnect);
            return silent.size() < pinged.size();
        }
    }

    /** Ends the subscriptions on nodes that have failed or were replaced, where near caches would miss invalidations. */
    void leaveFailedNodes(Primaries primaries) {
        disconnect(node ->
                !primaries.usable().test(node) && !primaries.mayBePaused().test(node));
        ping(node -> !primaries.usable().test(node)).disconnectSilent();
    }

    /** Ends the subscriptions on some nodes by closing their sockets: a node that hangs would not confirm UNSUBSCRIBE. */
    void disconnect(Predicate<HostAndPort> nodes) {
        for (SubscriberConnection connection : List.copyOf(running)) {
            if (nodes.test(connection.node)) {
                disconnect(connection);
            }
        }
    }

    private void disconnect(SubscriberConnection connection) {
        if (running.remove(connection)) {
            // Closing a TLS socket can wait for the node.
            DaemonThreads.create(connection::end, "redtier-unsubscribe").start();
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

    public static void end(JedisPubSub subscription) {
        act(subscription, JedisPubSub::unsubscribe);
    }

    /** One at a time, since all of them write to the same connection. */
    public static void act(JedisPubSub subscription, Consumer<JedisPubSub> command) {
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
        private volatile CountDownLatch pong = new CountDownLatch(0);

        SubscriberConnection(HostAndPort node, JedisClientConfig config, JedisPubSub subscription) {
            super(node, config);
            this.node = node;
            this.subscription = subscription;
        }

        @Override
        public Object getUnflushedObject() {
            Object reply = super.getUnflushedObject();
            if (reply instanceof List<?> parts
                    && !parts.isEmpty()
                    && parts.get(0) instanceof byte[] kind
                    && Arrays.equals(kind, Protocol.ResponseKeyword.PONG.getRaw())) {
                pong.countDown();
            }
            return reply;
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
