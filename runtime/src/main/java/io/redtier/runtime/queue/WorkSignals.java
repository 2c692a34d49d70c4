package io.redtier.runtime.queue;

import io.redtier.runtime.queue.JobBatch.Instance;
import io.redtier.runtime.redis.pubsub.PubSubNotifier;
import io.redtier.runtime.redis.pubsub.Subscription.Topic;
import io.redtier.runtime.thread.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens for jobs of a queue while a worker is idle. {@code queue_idle.lua} selects two instances that listen for new jobs. The
 * others stand by until that script wakes them. The notifier unsubscribes from channels that stay unused. Not thread-safe.
 */
final class WorkSignals {
    private static final Logger LOG = LoggerFactory.getLogger(WorkSignals.class);
    private static final long LEAVE_WAIT_MILLIS = 100;

    private final String name = Tokens.next();
    private final PubSubNotifier notifier;
    private final Runnable wake;
    private final Signal newJobs = new Signal();
    private final Signal thisInstance = new Signal();
    private final Signal allStandbys = new Signal();
    private QueueStore store;
    /** Null while no worker is idle. */
    private JobReservation reservation;

    /** @param wake is called for each message */
    WorkSignals(PubSubNotifier notifier, Runnable wake) {
        this.notifier = notifier;
        this.wake = wake;
    }

    /**
     * Listens from now on, and tells the reservation if jobs may have been added since the last call.
     *
     * @param running how many jobs this instance is running
     */
    void listen(QueueStore location, JobReservation current, int running) {
        if (!location.equals(store) || !current.equals(reservation)) {
            stop();
            store = location;
            reservation = current;
        }
        current.claimAs(new Instance(name, running));
        boolean selected = thisInstance.poll(store.wakeUpsOf(name));
        boolean needed = allStandbys.poll(store.standbyWakeUps()) && current.standsBy();
        boolean added = false;
        if (selected || !current.standsBy()) {
            added = newJobs.poll(store.wakeUps());
        } else {
            newJobs.stop();
        }
        if (selected || needed || added) {
            current.expectJobs();
        }
    }

    /** Stops listening, and lets another instance take over. */
    void stop() {
        newJobs.stop();
        thisInstance.stop();
        allStandbys.stop();
        JobReservation previous = reservation;
        reservation = null;
        if (previous != null && previous.withdraw()) {
            // An unresponsive Redis must not delay a shutdown, or the jobs of another location.
            QueueStore location = store;
            Thread leaving = DaemonThreads.create(() -> leave(location), "redtier-queue-leave");
            try {
                leaving.start();
                leaving.join(LEAVE_WAIT_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (OutOfMemoryError noThread) {
                // The entry expires.
            }
        }
    }

    private void leave(QueueStore location) {
        try {
            location.leaveIdleList(name);
        } catch (RuntimeException e) {
            LOG.debug(
                    "could not leave the idle list of {}; the entry expires",
                    location.keys().base(),
                    e);
        }
    }

    /** The messages of one channel. */
    private final class Signal {
        private Topic topic;
        private PubSubNotifier.Wait wait;

        /** Listens from now on. Returns whether a message may have been sent since the last call. */
        boolean poll(Topic current) {
            if (wait != null) {
                return wait.wasWoken();
            }
            wait = notifier.await(current, QueueStore.WORK, wake);
            topic = current;
            return true;
        }

        void stop() {
            if (wait != null) {
                wait.close();
                wait = null;
                // A message wakes one waiter of a process, and further jobs cause none while some are unclaimed.
                notifier.wakeAll(topic, QueueStore.WORK);
            }
        }
    }
}
