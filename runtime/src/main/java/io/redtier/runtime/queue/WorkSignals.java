package io.redtier.runtime.queue;

import io.redtier.runtime.redis.PubSubNotifier;
import io.redtier.runtime.redis.Subscription.Topic;

/**
 * Listens for new jobs of a queue while a worker is idle. The notifier unsubscribes a process whose workers stay busy. Not
 * thread-safe.
 */
final class WorkSignals {
    private final PubSubNotifier notifier;
    private final Runnable wake;
    private Topic topic;
    /** Null while no worker is idle. */
    private PubSubNotifier.Wait wait;

    /** @param wake is called for each message */
    WorkSignals(PubSubNotifier notifier, Runnable wake) {
        this.notifier = notifier;
        this.wake = wake;
    }

    /** Listens from now on. Returns whether jobs may have been added since the last call. */
    boolean listen(Topic current) {
        if (wait != null && current.equals(topic)) {
            return wait.wasWoken();
        }
        stop();
        wait = notifier.await(current, QueueStore.WORK, wake);
        topic = current;
        return true;
    }

    void stop() {
        if (wait != null) {
            wait.close();
            wait = null;
            // A message wakes one listener of a process, and further jobs cause no message while some are unclaimed.
            notifier.wakeAll(topic, QueueStore.WORK);
        }
    }
}
