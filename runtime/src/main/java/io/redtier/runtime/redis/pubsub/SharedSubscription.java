package io.redtier.runtime.redis.pubsub;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.mask.Masks;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.Subscriptions;
import io.redtier.runtime.redis.health.Failure;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.JedisPubSub;

/**
 * Subscribes to many channels of one Redis over one connection, in one thread. Both exist as long as there are
 * channels. Reconnects after the connection was lost. Thread-safe.
 */
final class SharedSubscription implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SharedSubscription.class);
    /** Pause before a refused channel is tried again: each refusal ends the subscriptions of all channels. */
    private static final long REFUSED_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final RedisConnection redis;
    private final Runnable maintenance;
    private volatile boolean closed;
    /** Guarded by this, as all below. */
    private final Map<String, Subscription.Listener> listeners = new HashMap<>();

    /** In the order in which they were asked for, which is that of the replies. */
    private final Set<String> unconfirmed = new LinkedHashSet<>();

    private final Set<String> confirmed = new LinkedHashSet<>();
    private final Map<String, Long> refused = new HashMap<>();
    private @Nullable JedisPubSub current;
    /** Zero while no thread runs. */
    private CountDownLatch running = new CountDownLatch(0);

    /** @param maintenance is run periodically, in the thread of the subscription */
    SharedSubscription(RedisConnection redis, Runnable maintenance) {
        this.redis = redis;
        this.maintenance = maintenance;
    }

    synchronized void add(String channel, Subscription.Listener listener) {
        listeners.put(channel, listener);
        if (running.getCount() == 0 && !closed) {
            running = new CountDownLatch(1);
            Subscription.startLoop("redtier-signals", this::subscribe, running);
        }
        syncChannels();
    }

    synchronized void remove(String channel) {
        listeners.remove(channel);
        syncChannels();
    }

    /** Subscribes to missing channels and unsubscribes from unused ones, which may be all. */
    private synchronized void syncChannels() {
        if (current == null || !current.isSubscribed()) {
            return;
        }
        for (String channel : List.copyOf(listeners.keySet())) {
            if (!confirmed.contains(channel) && !unconfirmed.contains(channel) && !isRefused(channel)) {
                unconfirmed.add(channel);
                // One command per channel, so that a refusal affects only that one.
                Subscriptions.act(current, one -> one.subscribe(channel));
            }
        }
        for (String channel : List.copyOf(confirmed)) {
            if (!listeners.containsKey(channel)) {
                confirmed.remove(channel);
                Subscriptions.act(current, one -> one.unsubscribe(channel));
            }
        }
    }

    private boolean isRefused(String channel) {
        Long since = refused.get(channel);
        return since != null && System.nanoTime() - since < REFUSED_NANOS;
    }

    /** Runs until the connection ends. */
    private void subscribe() {
        maintenance.run();
        String first = begin();
        try {
            if (first != null && !first.isEmpty()) {
                redis.current().channels().subscribe(current, first);
            }
        } catch (RedisUnavailableException e) {
            if (!Failure.of(e).reply().isEmpty()) {
                refuse(e.getMessage());
            }
            throw e;
        }
    }

    /** The channel to start with, "" if all are refused; null if there is none, and the thread ends. */
    private synchronized @Nullable String begin() {
        if (closed || listeners.isEmpty()) {
            running.countDown();
            return null;
        }
        unconfirmed.clear();
        confirmed.clear();
        refused.keySet().retainAll(listeners.keySet());
        String first = listeners.keySet().stream()
                .filter(channel -> !isRefused(channel))
                .findFirst()
                .orElse("");
        unconfirmed.add(first);
        current = new Forward();
        return first;
    }

    private synchronized void refuse(@Nullable String reason) {
        unconfirmed.stream().findFirst().ifPresent(channel -> {
            refused.put(channel, System.nanoTime());
            LOG.warn(
                    "cannot subscribe to channel {}, so waiting threads poll once per second: {}",
                    Masks.text(channel),
                    reason);
        });
    }

    private synchronized Subscription.@Nullable Listener confirm(String channel) {
        unconfirmed.remove(channel);
        confirmed.add(channel);
        return listeners.get(channel);
    }

    private synchronized Subscription.@Nullable Listener listener(String channel) {
        return listeners.get(channel);
    }

    @Override
    public void close() {
        closed = true;
        JedisPubSub subscription;
        synchronized (this) {
            running.countDown();
            subscription = current;
        }
        if (subscription != null) {
            Subscriptions.end(subscription);
        }
    }

    private final class Forward extends JedisPubSub {
        @Override
        public void onSubscribe(String channel, int count) {
            if (closed) {
                // Closed while it was being made.
                Subscriptions.end(this);
                return;
            }
            Subscription.Listener listener = confirm(channel);
            syncChannels();
            if (listener != null) {
                listener.subscribed();
            }
        }

        @Override
        public void onMessage(String channel, String text) {
            Subscription.Listener listener = listener(channel);
            if (listener != null) {
                listener.message(text);
            }
        }

        @Override
        public void onPong(String text) {
            maintenance.run();
        }
    }
}
