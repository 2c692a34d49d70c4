package io.redtier.runtime.redis.pubsub;

import static java.util.Objects.requireNonNull;

import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.pubsub.Subscription.Topic;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Wakes callers that wait for a message on a channel; its text names what they wait for. All channels of a Redis share
 * one connection, and unused ones are unsubscribed after a while. One message wakes one thread, the one that has
 * waited longest. Messages can get lost, so waits must be bounded. Thread-safe.
 */
public final class PubSubNotifier implements AutoCloseable {
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * A channel without waits is left after so many messages. Otherwise, each instance that has recently waited would get the
     * messages of all instances.
     */
    private static final int UNWANTED_MESSAGES = 32;

    /** Leaving the last channel closes the connection, and a new connection costs more than a subscription. */
    private static final int UNWANTED_ON_LAST_CHANNEL = 8 * UNWANTED_MESSAGES;

    private final Map<Topic, Channel> channels = new HashMap<>();
    /** Guarded by the channels, like all fields. */
    private final Map<RedisConnection, SharedSubscription> subscriptions = new HashMap<>();

    private boolean closed;

    /**
     * Starts a wait, which must be closed. The caller must check its condition once more after this call: a message may
     * have come before.
     *
     * @param topic   the channel
     * @param subject the text of the messages that wake
     */
    public Wait await(Topic topic, String subject) {
        return await(topic, subject, () -> {});
    }

    /**
     * As {@link #await(Topic, String)}, for a caller that holds no thread.
     *
     * @param onWake is called at each wake-up, see {@link Wait#wasWoken}; must return at once
     */
    public Wait await(Topic topic, String subject, Runnable onWake) {
        synchronized (channels) {
            if (closed) {
                throw new IllegalStateException("this Redtier instance is closed; build a new instance");
            }
            Channel channel = channels.get(topic);
            if (channel == null) {
                channel = new Channel(this::forgetUnused);
                channels.put(topic, channel);
                subscriptions
                        .computeIfAbsent(topic.redis(), redis -> new SharedSubscription(redis, this::forgetUnused))
                        .add(topic.channel(), channel);
            }
            return channel.add(subject, onWake);
        }
    }

    private void forgetUnused() {
        synchronized (channels) {
            channels.entrySet().removeIf(entry -> {
                boolean unused = entry.getValue().isUnused(() -> isLastChannel(entry.getKey()));
                if (unused) {
                    Topic topic = entry.getKey();
                    requireNonNull(subscriptions.get(topic.redis())).remove(topic.channel());
                }
                return unused;
            });
            subscriptions.keySet().removeIf(redis -> channels.keySet().stream()
                    .noneMatch(topic -> topic.redis() == redis));
        }
    }

    private boolean isLastChannel(Topic topic) {
        return channels.keySet().stream().noneMatch(other -> other.redis() == topic.redis() && !other.equals(topic));
    }

    /** Whether a thread of this process waits for it. */
    public boolean isAwaited(Topic topic, String subject) {
        synchronized (channels) {
            Channel channel = channels.get(topic);
            return channel != null && channel.isAwaited(subject);
        }
    }

    /** Wakes all of this process that wait for it. */
    public void wakeAll(Topic topic, String subject) {
        synchronized (channels) {
            Channel channel = channels.get(topic);
            if (channel != null) {
                channel.wakeAll(subject);
            }
        }
    }

    /**
     * Hands an object to the thread of this process that has waited longest, and wakes it.
     *
     * @param what for {@link Wait#handed}
     * @return false if nobody waits
     */
    public boolean hand(Topic topic, String subject, Object what) {
        synchronized (channels) {
            Channel channel = channels.get(topic);
            return channel != null && channel.hand(subject, what);
        }
    }

    @Override
    public void close() {
        synchronized (channels) {
            closed = true;
            subscriptions.values().forEach(SharedSubscription::close);
            subscriptions.clear();
            channels.clear();
        }
    }

    /** One wait of one thread. */
    public static final class Wait implements AutoCloseable {
        private final Channel channel;
        private final String subject;
        private final boolean first;
        private final Runnable onWake;
        private final Semaphore signal = new Semaphore(0);
        /** Guarded by the channel. */
        private @Nullable Object handed;

        private Wait(Channel channel, String subject, boolean first, Runnable onWake) {
            this.channel = channel;
            this.subject = subject;
            this.first = first;
            this.onWake = onWake;
        }

        /** Whether nobody in this process waited for the same thing when it began. */
        public boolean isFirst() {
            return first;
        }

        /**
         * What it was given by {@link PubSubNotifier#hand}, once; else null. After it was closed nothing more comes.
         */
        public @Nullable Object handed() {
            synchronized (channel) {
                Object what = handed;
                handed = null;
                return what;
            }
        }

        /**
         * Waits for a message, or for the subscription to be made (again), or until the time is over.
         *
         * @return whether it was woken
         * @throws InterruptedException if the thread is interrupted
         */
        public boolean forUpTo(Duration time) throws InterruptedException {
            boolean woken = signal.tryAcquire(time.toNanos(), TimeUnit.NANOSECONDS);
            signal.drainPermits();
            return woken;
        }

        /** Whether it was woken since the last call. */
        public boolean wasWoken() {
            return signal.drainPermits() > 0;
        }

        /** Whether nobody in this process has waited for longer. */
        public boolean isNext() {
            return channel.isNext(this);
        }

        /** Wakes it as a message would. */
        public void wake() {
            signal.release();
            onWake.run();
        }

        @Override
        public void close() {
            channel.remove(this);
        }
    }

    private static final class Channel implements Subscription.Listener {
        private final Map<String, Set<Wait>> waits = new HashMap<>();
        private final Runnable cleanUp;
        private long lastWait = System.nanoTime();
        private int unwanted;

        Channel(Runnable cleanUp) {
            this.cleanUp = cleanUp;
        }

        synchronized Wait add(String subject, Runnable onWake) {
            // In their order, and fast to leave for thousands.
            Set<Wait> queue = waits.computeIfAbsent(subject, name -> new LinkedHashSet<>());
            Wait wait = new Wait(this, subject, queue.isEmpty(), onWake);
            queue.add(wait);
            unwanted = 0;
            return wait;
        }

        synchronized boolean isAwaited(String subject) {
            return waits.containsKey(subject);
        }

        synchronized boolean isNext(Wait wait) {
            Set<Wait> queue = waits.get(wait.subject);
            return queue != null && queue.iterator().next() == wait;
        }

        synchronized void wakeAll(String subject) {
            waits.getOrDefault(subject, Set.of()).forEach(Wait::wake);
        }

        synchronized boolean hand(String subject, Object what) {
            for (Wait wait : waits.getOrDefault(subject, Set.of())) {
                if (wait.handed == null) {
                    wait.handed = what;
                    wait.wake();
                    return true;
                }
            }
            return false;
        }

        synchronized void remove(Wait wait) {
            Set<Wait> queue = waits.get(wait.subject);
            if (queue == null || !queue.remove(wait)) {
                return;
            }
            lastWait = System.nanoTime();
            if (queue.isEmpty()) {
                waits.remove(wait.subject);
            } else if (wait.signal.availablePermits() > 0) {
                // It was woken but left without checking: the message is for the next thread.
                wakeNext(wait.subject);
            }
        }

        @Override
        public synchronized void subscribed() {
            waits.values().forEach(queue -> queue.forEach(Wait::wake));
        }

        @Override
        public void message(String subject) {
            wakeNext(subject);
            // Without this channel's monitor, which is taken after that of all channels.
            if (countUnwanted()) {
                cleanUp.run();
            }
        }

        private synchronized boolean countUnwanted() {
            return waits.isEmpty() && ++unwanted % UNWANTED_MESSAGES == 0;
        }

        private synchronized void wakeNext(String subject) {
            waits.getOrDefault(subject, Set.of()).stream()
                    .filter(wait -> wait.signal.availablePermits() == 0)
                    .findFirst()
                    .ifPresent(Wait::wake);
        }

        synchronized boolean isUnused(BooleanSupplier last) {
            boolean noisy =
                    unwanted >= UNWANTED_ON_LAST_CHANNEL || (unwanted >= UNWANTED_MESSAGES && !last.getAsBoolean());
            return waits.isEmpty() && (noisy || System.nanoTime() - lastWait > IDLE_NANOS);
        }
    }
}
