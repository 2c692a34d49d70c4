package io.redtier.runtime.redis;

import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.exceptions.JedisException;

/** Runs the subscriptions of one Redis cluster, each over its own connection. Thread-safe. */
final class Subscriptions {
    private static final Logger LOG = LoggerFactory.getLogger(Subscriptions.class);

    private final Set<JedisPubSub> running = ConcurrentHashMap.newKeySet();

    /**
     * Runs a subscription until it ends or is silent for too long; blocks its thread.
     *
     * @throws JedisException if the connection breaks
     */
    void run(HostAndPort address, JedisClientConfig config, JedisPubSub subscription, String... channels) {
        running.add(subscription);
        // Not from the pool, which is for calls.
        try (Jedis own = new Jedis(address, config)) {
            own.subscribe(subscription, channels);
        } catch (JedisException e) {
            if (!(e.getCause() instanceof SocketTimeoutException)) {
                throw e;
            }
            LOG.debug("the subscription to {} stopped responding", List.of(channels));
        } finally {
            running.remove(subscription);
        }
    }

    /** Pings all subscriptions. */
    void pingAll() {
        running.forEach(subscription -> act(subscription, JedisPubSub::ping));
    }

    void endAll() {
        running.forEach(Subscriptions::end);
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
}
