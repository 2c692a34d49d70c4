package io.redtier.runtime.redis;

import io.redtier.runtime.Listening;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.thread.DaemonThreads;
import io.redtier.runtime.thread.RetryLoop;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.JedisPubSub;

/**
 * Subscribes to one channel in its own thread, and again half a second after the connection was lost or the
 * topic has changed. Messages in between are missed, which {@link Listener#subscribed} tells. Thread-safe.
 */
public final class Subscription implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Subscription.class);
    private static final Duration RECONNECT_PAUSE = Duration.ofMillis(500);

    private final Supplier<Topic> topics;
    private final Listener listener;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile JedisPubSub current;

    /** Called in the subscription's thread, one call after the other. */
    public interface Listener {
        /** Subscribed, possibly again: messages arrive from now on. */
        void subscribed();

        /** A message was published. */
        void message(String text);
    }

    /**
     * What is listened to.
     *
     * @param redis   where
     * @param channel its name in Redis
     */
    public record Topic(RedisConnection redis, String channel) {}

    private Subscription(Supplier<Topic> topics, Listener listener) {
        this.topics = topics;
        this.listener = listener;
    }

    /**
     * Starts to listen; neither the topic nor Redis need be there.
     *
     * @param thread name of the thread
     * @param topics tells what to listen to each time a subscription is made; may throw
     */
    public static Subscription start(String thread, Supplier<Topic> topics, Listener listener) {
        Subscription subscription = new Subscription(topics, listener);
        Runnable listen = () -> RetryLoop.run(subscription::subscribe, RECONNECT_PAUSE, subscription.closed);
        DaemonThreads.create(listen, thread).start();
        return subscription;
    }

    /** Adds it to a set of resources to close, until it is closed itself. */
    public Listening closedWith(Set<AutoCloseable> others) {
        others.add(this);
        return () -> {
            others.remove(this);
            close();
        };
    }

    private void subscribe() {
        try {
            Topic topic = topics.get();
            current = new Forward(topic);
            topic.redis().channels().subscribe(current, topic.channel());
        } catch (RedisUnavailableException e) {
            LOG.debug("resubscribing", e);
        } catch (RuntimeException e) {
            // No exception may end the subscription silently.
            LOG.warn("a subscription ended, resubscribing: {}", e.getMessage());
        }
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    @Override
    public void close() {
        closed.countDown();
        JedisPubSub subscription = current;
        if (subscription != null) {
            Subscriptions.end(subscription);
        }
    }

    /** A listener that throws loses that message alone. */
    private final class Forward extends JedisPubSub {
        private final Topic topic;

        Forward(Topic topic) {
            this.topic = topic;
        }

        @Override
        public void onSubscribe(String channel, int count) {
            if (isClosed()) {
                // Closed while it was being made.
                Subscriptions.end(this);
                return;
            }
            guarded(listener::subscribed);
        }

        @Override
        public void onMessage(String channel, String text) {
            guarded(() -> listener.message(text));
        }

        /** Subscriptions are pinged after each change of the policies, which may have moved the topic. */
        @Override
        public void onPong(String text) {
            if (hasMoved()) {
                Subscriptions.end(this);
            }
        }

        private boolean hasMoved() {
            try {
                return !topic.equals(topics.get());
            } catch (RuntimeException withoutPolicy) {
                return false;
            }
        }

        private void guarded(Runnable call) {
            try {
                if (!isClosed()) {
                    call.run();
                }
            } catch (RuntimeException e) {
                LOG.error("a listener of channel {} failed; it still receives later messages", topic.channel(), e);
            }
        }
    }
}
