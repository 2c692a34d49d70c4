package io.redtier.operator.leaderelection;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/**
 * Leader election: the process that holds a Lease may act. It has a thread, and should have a client, that nothing else
 * can keep busy. Thread-safe.
 */
final class LeaderElection implements AutoCloseable {

    static final String NAME = "redtier-operator";

    private static final Logger LOG = Logger.getLogger(LeaderElection.class);
    private static final Duration PACE = Duration.ofSeconds(1);
    private static final Duration RENEWAL = Duration.ofSeconds(2);
    private static final Duration SHORTEST = Duration.ofSeconds(5);
    /** Enough for what a busy API server was asked to change. */
    private static final Duration AFTERMATH = Duration.ofSeconds(5);

    private final KubernetesClient client;
    private final String namespace;
    private final String place;
    private final Duration duration;
    private final LongSupplier nanos = System::nanoTime;
    private final ObservedLease lease;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread = new Thread(this::run, "lease");

    private volatile LeaderTerm leaderTerm = new LeaderTerm(nanos, nanos.getAsLong(), Duration.ZERO);
    private volatile long resigned;
    private volatile boolean leaving;
    /** Whether the Lease was there when it was last looked at. */
    private boolean seen;

    private volatile boolean standby;
    private Optional<String> told = Optional.empty();

    /**
     * @param client gives up on a request in much less time than {@code duration}
     * @param holder names this process; no other one that runs has the same name
     * @param duration how long the Lease lasts when it is not renewed, at least 5 s
     */
    LeaderElection(KubernetesClient client, String namespace, String holder, Duration duration) {
        if (duration.compareTo(SHORTEST) < 0) {
            throw new IllegalArgumentException("redtier.lease.duration is " + duration.toMillis()
                    + " ms, which is too short to renew the Lease; set REDTIER_LEASE_DURATION to 15s, or to at"
                    + " least 5s");
        }
        this.client = client;
        this.namespace = namespace;
        this.place = namespace + "/" + NAME;
        this.duration = duration;
        this.lease = new ObservedLease(holder, duration, nanos, Clock.systemUTC());
        this.resigned = nanos.getAsLong();
        thread.setDaemon(true);
        // Little to do, and nothing that may wait.
        thread.setPriority(Thread.MAX_PRIORITY);
    }

    /** {@return how long the leader may act without renewing a Lease of this duration} */
    static Duration renewDeadline(Duration duration) {
        Duration third = duration.dividedBy(3);
        return duration.minus(third.compareTo(AFTERMATH) < 0 ? third : AFTERMATH);
    }

    /** Takes part from now on; returns at once. */
    void start() {
        thread.start();
    }

    /** {@return the time for which this process may act; over while it may not} */
    LeaderTerm term() {
        return leaderTerm;
    }

    /** {@return whether another process was seen that acts} */
    boolean isStandby() {
        return standby && leaderTerm.isOver();
    }

    /**
     * Releases the Lease to another process, and takes it again only if no other one wants it for as long as it lasts.
     */
    synchronized void resign() {
        resigned = nanos.getAsLong() + duration.toNanos();
        leaderTerm.end();
    }

    /** To be called when this process begins to end: from then on it makes no Lease. */
    void leave() {
        leaving = true;
    }

    private void run() {
        try {
            do {
                renewOrAcquire();
            } while (!closing.await((leaderTerm.isOver() ? PACE : RENEWAL).toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            LOG.debug("Left the leader election");
        }
    }

    /** Nothing may escape, or this process would never act again. */
    private void renewOrAcquire() {
        try {
            if (!read()) {
                return;
            }
            if (resigned - nanos.getAsLong() > 0) {
                release();
            } else if (lease.isHeld() || lease.isFree()) {
                acquire();
            } else {
                leaderTerm.end();
                standby = true;
            }
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                LOG.debugf("Lease %s was modified concurrently", place);
            } else {
                LOG.warnf("Cannot read or write Lease %s, will retry: %s", place, e.getMessage());
            }
        } catch (RuntimeException e) {
            LOG.warnf(e, "Cannot read or write Lease %s, will retry", place);
        }
    }

    /**
     * {@return whether there is a Lease} One that was there and is deleted goes with the operators, as a rule: made
     * anew at once, it would stay behind, and helm uninstall would wait for its end.
     */
    private boolean read() {
        Lease now = resource().get();
        if (now == null && (seen || leaving)) {
            seen = false;
            return false;
        }
        seen = true;
        lease.observe(
                now != null
                        ? now
                        : client.resource(new LeaseBuilder()
                                        .withNewMetadata()
                                        .withNamespace(namespace)
                                        .withName(NAME)
                                        .endMetadata()
                                        .build())
                                .create());
        tell();
        return true;
    }

    private void tell() {
        if (!lease.holder().equals(told)) {
            told = lease.holder();
            told.ifPresent(holder -> LOG.infof("%s is the leader (Lease %s)", holder, place));
        }
    }

    /** Others count from when they see the change, which is later than when it is asked for. */
    private void acquire() {
        long asked = nanos.getAsLong();
        lease.take(write(new LeaseBuilder().withSpec(lease.mine())));
        tell();
        actUntil(asked + renewDeadline(duration).toNanos());
    }

    /** Not if it has resigned while the Lease was written. */
    private synchronized void actUntil(long end) {
        if (!leaderTerm.extend(end) && resigned - nanos.getAsLong() <= 0) {
            leaderTerm = new LeaderTerm(nanos, end, duration.minus(renewDeadline(duration)));
        }
    }

    private void release() {
        if (lease.isHeld()) {
            // A patch leaves out what is null, and the Lease would keep its holder.
            lease.observe(write(
                    new LeaseBuilder().withNewSpec().withHolderIdentity("").endSpec()));
        }
    }

    /** Refused by the API server if anybody has written since it was read. */
    private Lease write(LeaseBuilder change) {
        Lease patch = change.withNewMetadata()
                .withResourceVersion(lease.version())
                .endMetadata()
                .build();
        return resource()
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        client.getKubernetesSerialization().asJson(patch));
    }

    private Resource<Lease> resource() {
        return client.resources(Lease.class).inNamespace(namespace).withName(NAME);
    }

    /** Takes part no longer, and lets others have the Lease at once. To be called when nothing acts any more. */
    @Override
    public void close() {
        closing.countDown();
        leaderTerm.end();
        try {
            thread.join(duration.toMillis());
            if (!thread.isAlive()) {
                release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                LOG.warnf(
                        "Cannot release Lease %s, so other operators must wait until it expires: %s",
                        place, e.getMessage());
            }
        }
    }
}
