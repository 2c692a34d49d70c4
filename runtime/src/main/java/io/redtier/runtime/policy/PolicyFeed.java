package io.redtier.runtime.policy;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.policy.InstanceHeartbeat.PreviousConnection;
import io.redtier.runtime.recording.Recordings;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.pubsub.Subscription;
import io.redtier.runtime.thread.DaemonThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads policy documents from one Redis cluster: on each announcement, after each (re)subscription, and every ten
 * seconds, since an announcement can be lost. Each time, and after each change, it reports the state of this instance.
 * If the document no longer names the cluster, it goes on reporting until all work there has ended.
 */
final class PolicyFeed implements Subscription.Listener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PolicyFeed.class);
    private static final Duration POLL = Duration.ofSeconds(10);
    private static final Duration ERROR_PAUSE = Duration.ofMillis(500);

    private final String cluster;
    private final RedisConnection redis;
    private final PolicyStore store;
    private final InstanceHeartbeat heartbeat;
    private final StoredDocument stored;
    /** Signing key of the last check of the stored document; guarded by that. */
    private Optional<String> signingKey = Optional.empty();

    private volatile List<PreviousConnection> previousConnections;

    private final Semaphore news = new Semaphore(0);
    private volatile Subscription subscription;
    private volatile boolean closed;

    /**
     * @param instance     unique id of this instance
     * @param previousConnections previous connections of the cluster whose successor is not determined yet
     */
    PolicyFeed(
            String cluster,
            RedisConnection redis,
            PolicyStore store,
            String instance,
            List<PreviousConnection> previousConnections) {
        this.cluster = cluster;
        this.redis = redis;
        this.store = store;
        this.heartbeat = new InstanceHeartbeat(redis, instance, POLL.multipliedBy(3));
        this.stored = new StoredDocument(redis);
        this.previousConnections = previousConnections;
    }

    String cluster() {
        return cluster;
    }

    /** How many instances of the workload lived when Redis was last asked; 1 or more. */
    int instances() {
        return heartbeat.instances();
    }

    /** The name of a cluster's feed in messages. */
    static String source(String cluster) {
        return "Redis cluster " + cluster;
    }

    void start() {
        subscription = Subscription.start("redtier-policy-" + cluster, this::topic, this);
        DaemonThreads.create(this::poll, "redtier-policy-poll-" + cluster).start();
    }

    /** Triggers a report after a change. */
    void wake() {
        news.release();
    }

    private Subscription.Topic topic() {
        return new Subscription.Topic(redis, KeySchema.policyChannel(document().workload()));
    }

    @Override
    public void subscribed() {
        fetch(true);
    }

    @Override
    public void message(String text) {
        fetch(true);
    }

    private void poll() {
        boolean open = true;
        while (open) {
            try {
                open = waitForNews(POLL) && !closed;
                if (open) {
                    redis.channels().pingSubscriptions();
                    fetch(false);
                    store.closeUnused();
                }
            } catch (Throwable e) {
                // Even logging may fail for lack of memory, and the feed must continue.
                LockSupport.parkNanos(ERROR_PAUSE.toNanos());
            }
        }
        while (store.isRetired(redis) && waitForNews(POLL)) {
            try {
                tellUnfinished();
                store.closeUnused();
            } catch (Throwable e) {
                LockSupport.parkNanos(ERROR_PAUSE.toNanos());
            }
        }
    }

    /** Otherwise the operator would delete our ACL user before the work has ended. */
    private void tellUnfinished() {
        Set<String> unfinished = redis.unfinished();
        if (!unfinished.isEmpty()) {
            try {
                heartbeat.tell(document().workload(), null, store.report(unfinished));
            } catch (RedisUnavailableException e) {
                LOG.debug("could not report unfinished work to the previously used Redis cluster {}", cluster, e);
            }
        }
    }

    /** @param all also if the start of the document is unchanged */
    private void fetch(boolean all) {
        try {
            handOverTo();
            String key = KeySchema.policyKey(document().workload());
            Optional<byte[]> json;
            synchronized (stored) {
                Optional<String> known = store.signingKey();
                boolean judgeAgain = !known.equals(signingKey);
                json = all || judgeAgain ? stored.read(key, document()) : stored.readIfChanged(key, document());
                signingKey = known;
            }
            json.ifPresent(found -> store.offer(this, found));
            tell();
        } catch (RedisUnavailableException e) {
            LOG.debug("could not fetch the policy from {}, retrying", cluster, e);
        } catch (RuntimeException | Error e) {
            LOG.warn("applying the policy from {} failed, retrying", cluster, e);
        }
    }

    private PolicyDocument document() {
        return store.current().document();
    }

    private boolean waitForNews(Duration time) {
        try {
            if (news.tryAcquire(time.toMillis(), TimeUnit.MILLISECONDS)) {
                news.drainPermits();
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void tell() {
        synchronized (heartbeat) {
            if (!closed) {
                Recordings.Requests requests = heartbeat.tell(
                        document().workload(), store.current().keyPrefix(cluster), store.report(redis.unfinished()));
                store.recordings().update(cluster, redis, document(), requests);
            }
        }
    }

    /** Runs before the first report: that could be mistaken for a trace of the previous Redis. */
    private void handOverTo() {
        synchronized (heartbeat) {
            previousConnections.forEach(one -> one.handOverTo(redis));
            previousConnections = List.of();
        }
    }

    /** Ends the feed; returns the connections whose successor the next feed must determine. */
    List<PreviousConnection> handOver() {
        close();
        // Without the lock, since a call to Redis may be hanging. A second handover has no effect.
        List<PreviousConnection> all = new ArrayList<>(previousConnections);
        all.add(heartbeat.predecessor());
        return all;
    }

    /** Ends the feed and removes the report of this instance; waits for Redis no longer than one call. */
    void leave() {
        close();
        try {
            synchronized (heartbeat) {
                heartbeat.leave(document().workload());
            }
        } catch (RuntimeException e) {
            LOG.debug("could not remove the instance report from {}; it will expire", cluster, e);
        }
    }

    @Override
    public void close() {
        closed = true;
        if (subscription != null) {
            subscription.close();
        }
        wake();
    }
}
