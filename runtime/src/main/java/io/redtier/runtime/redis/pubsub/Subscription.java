package io.redtier.runtime.redis.pubsub;

import io.redtier.runtime.Listening;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.mask.Masks;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.Subscriptions;
import io.redtier.runtime.redis.flow.Backoff;
import io.redtier.runtime.thread.DaemonThreads;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.JedisPubSub;

/**
 * Subscribes to one channel in its own thread, and again with a {@link Backoff} after the connection was lost or the
 * topic has changed. Messages in between are missed, which {@link Listener#subscribed} tells. Thread-safe.
 */
public final class Subscription implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Subscription.class);
    /** The backoff starts again after a subscription that has lasted this long. */
    private static final Duration STABLE = Duration.ofSeconds(5);

    private final Supplier<@Nullable Topic> topics;
    private final Listener listener;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable JedisPubSub current;

    /** Called in the subscription's thread, one call after the other. */
    public interface Listener {
        /** Subscribed, possibly again: messages arrive from now on. */
        void subscribed();

        /** A message was published. */
        void message(String text);

        /** The subscription has ended, or could not be made. */
        default void disconnected() {}

        /** Handles an exception of this listener. Throwing it ends the subscription, which is then made again. */
        default void failed(String channel, RuntimeException e) {
            LOG.error("a listener of channel {} failed; it still receives later messages", Masks.text(channel), e);
        }
    }

    /**
     * What is listened to.
     *
     * @param redis   where
     * @param channel its name in Redis
     */
    public record Topic(RedisConnection redis, String channel) {}

    private Subscription(Supplier<@Nullable Topic> topics, Listener listener) {
        this.topics = topics;
        this.listener = listener;
    }

    /**
     * Starts to listen; neither the topic nor Redis need be there.
     *
     * @param thread name of the thread
     * @param topics tells what to listen to each time a subscription is made; may throw, or return null to wait
     */
    public static Subscription start(String thread, Supplier<@Nullable Topic> topics, Listener listener) {
        Subscription subscription = new Subscription(topics, listener);
        startLoop(thread, subscription::subscribe, subscription.closed);
        return subscription;
    }

    /** Starts a thread that repeats a blocking subscription until {@code closed} has reached zero. */
    static void startLoop(String thread, Runnable subscribe, CountDownLatch closed) {
        DaemonThreads.create(() -> loop(subscribe, closed), thread).start();
    }

    private static void loop(Runnable subscribe, CountDownLatch closed) {
        long pauses = 0;
        while (closed.getCount() > 0) {
            try {
                long started = System.nanoTime();
                attempt(subscribe);
                pauses = System.nanoTime() - started > STABLE.toNanos() ? 0 : pauses;
                closed.await(Backoff.pause(pauses++, Backoff.LONGEST).toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException | RuntimeException | Error e) {
                // Even logging may fail for lack of memory. Only closing ends the loop.
                LockSupport.parkNanos(Backoff.LONGEST.toNanos());
            }
        }
    }

    private static void attempt(Runnable subscribe) {
        try {
            subscribe.run();
        } catch (RedisUnavailableException e) {
            LOG.debug("resubscribing", e);
        } catch (Throwable e) {
            String name = Thread.currentThread().getName();
            LOG.warn("the subscription of {} ended, resubscribing: {}", name, String.valueOf(e));
        }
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
            if (topic != null) {
                current = new Forward(topic);
                topic.redis().channels().subscribe(current, topic.channel());
            }
        } finally {
            listener.disconnected();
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
                Topic now = topics.get();
                return now != null && !now.equals(topic);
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
                listener.failed(topic.channel(), e);
            }
        }
    }
}
