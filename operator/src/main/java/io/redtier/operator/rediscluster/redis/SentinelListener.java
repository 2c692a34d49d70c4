package io.redtier.operator.rediscluster.redis;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jboss.logging.Logger;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Subscribes to one live sentinel of a RedisCluster, on a thread of its own, and to the next one when that fails. A
 * message that is lost in between is made up for by the timed resync. Thread-safe.
 */
public final class SentinelListener implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(SentinelListener.class);

    /** What sentinels say when a reconciliation may have something to do. */
    private static final String[] CHANNELS = {
        "+promoted-slave", "+switch-master", "+sdown", "-sdown", "+odown", "-odown", "+slave"
    };

    /**
     * Channels on which a message names a new primary, with the place of its address among the words. The sentinel that carries
     * out a failover tells of the promotion first, the others of the switch.
     */
    private static final Map<String, Integer> PROMOTIONS = Map.of("+promoted-slave", 2, "+switch-master", 3);

    private static final long PAUSE_MILLIS = 1000;

    private final Connections connections;
    private final ClusterCredentials credentials;
    private final Runnable onMessage;
    private final Consumer<String> onPromotion;
    private final Thread thread;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile List<String> addresses = List.of();
    private volatile Subscription subscription;

    private record Subscription(String address, Jedis connection) {}

    /**
     * Starts to listen as soon as there are addresses.
     *
     * @param onMessage called on the listening thread for each message; must not block
     * @param onPromotion called after that with the address of a replica that has become the primary; may wait for it and for
     *     the API server, until this is closed
     */
    public SentinelListener(
            Connections connections, ClusterCredentials credentials, Runnable onMessage, Consumer<String> onPromotion) {
        this.connections = connections;
        this.credentials = credentials;
        this.onMessage = onMessage;
        this.onPromotion = onPromotion;
        thread = new Thread(this::run, "sentinel-listener-" + credentials.clusterName());
        thread.setDaemon(true);
        thread.start();
    }

    /** Says with what password it was made, for the one who wants to know whether it still fits. */
    public ClusterCredentials credentials() {
        return credentials;
    }

    /** Says where sentinels answer now. One that has vanished without a word is listened to no longer. */
    public void setAddresses(List<String> addresses) {
        this.addresses = List.copyOf(addresses);
        Subscription open = subscription;
        if (open != null && !addresses.contains(open.address())) {
            open.connection().disconnect();
        }
    }

    private void run() {
        int next = 0;
        while (closed.getCount() > 0) {
            List<String> known = addresses;
            if (!known.isEmpty()) {
                listen(known.get(next++ % known.size()));
            }
            pause();
        }
    }

    private void listen(String address) {
        try (Jedis jedis = connections.sentinel(address, credentials)) {
            subscription = new Subscription(address, jedis);
            jedis.subscribe(
                    new JedisPubSub() {
                        @Override
                        public void onMessage(String channel, String message) {
                            LOG.debugf("%s: %s %s", credentials.clusterName(), channel, message);
                            onMessage.run();
                            promoted(channel, message).ifPresent(address -> follow(address));
                        }
                    },
                    CHANNELS);
        } catch (JedisException e) {
            LOG.debugf(
                    "%s: no more messages from the sentinel at %s: %s",
                    credentials.clusterName(), address, e.getMessage());
        } catch (RuntimeException e) {
            // Whatever it was, it must go on listening.
            LOG.warnf(
                    e,
                    "%s: listening to the sentinel at %s failed and will be retried",
                    credentials.clusterName(),
                    address);
        } finally {
            subscription = null;
        }
    }

    private void follow(String address) {
        try {
            onPromotion.accept(address);
        } catch (RuntimeException e) {
            LOG.infof(
                    "%s: updating the primary is left to the next reconciliation: %s",
                    credentials.clusterName(), e.getMessage());
        }
    }

    /** Address of the new primary, if the message names one. */
    static Optional<String> promoted(String channel, String message) {
        return Optional.ofNullable(PROMOTIONS.get(channel)).map(place -> message.split(" ", -1)[place]);
    }

    private void pause() {
        try {
            if (closed.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                LOG.debugf("%s: the sentinel subscription is closed", credentials.clusterName());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            closed.countDown();
        }
    }

    @Override
    public void close() {
        closed.countDown();
        Subscription open = subscription;
        if (open != null) {
            open.connection().disconnect();
        }
        thread.interrupt();
    }
}
