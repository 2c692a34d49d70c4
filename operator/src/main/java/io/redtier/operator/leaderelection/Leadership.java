package io.redtier.operator.leaderelection;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.status.ServerRefusal;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Starts the controllers: at once where this is the only operator, else when it is elected leader. Before that, and
 * after another one is elected, it only answers HTTP: it watches nothing and talks to no Redis, except to warm up once.
 * The leader restarts the controllers when a watched namespace becomes inaccessible or accessible again.
 */
@ApplicationScoped
public class Leadership {

    private static final Logger LOG = Logger.getLogger(Leadership.class);
    private static final long PACE_MILLIS = 200;

    private final Controllers controllers;
    private final NamespaceMonitor namespaces;
    private final Fence fence;
    private final Config config;
    private final OperatorConfig.LeaseSettings settings;

    private final CountDownLatch ending = new CountDownLatch(1);
    private final Thread thread = new Thread(this::followLease, "leadership");
    private KubernetesClient client;
    private LeaderElection election;
    private volatile LeaderTerm leaderTerm;
    private volatile boolean prepared;

    public Leadership(
            Controllers controllers, NamespaceMonitor namespaces, Fence fence, Config config, OperatorConfig settings) {
        this.controllers = controllers;
        this.namespaces = namespaces;
        this.fence = fence;
        this.config = config;
        this.settings = settings.lease();
    }

    /** Whether everything that acts has been started. */
    boolean isActing() {
        return leaderTerm != null;
    }

    /** Whether this process can take over at once if it has to. */
    boolean isPrepared() {
        return prepared;
    }

    void start(@Observes StartupEvent event) {
        // Without this thread the operator would renew the Lease and stay ready, but never act.
        thread.setUncaughtExceptionHandler((failed, error) -> {
            LOG.error("This operator cannot run its controllers and exits so that Kubernetes restarts it", error);
            Runtime.getRuntime().halt(1);
        });
        namespaces.start();
        if (settings.namespace().isEmpty()) {
            namespaces.select();
            fence.open(LeaderTerm.ENDLESS);
            controllers.start();
            leaderTerm = LeaderTerm.ENDLESS;
            prepared = true;
            thread.start();
            return;
        }
        // So that there is time for a second try.
        client = KubernetesClients.unfenced(
                config, LeaderElection.renewDeadline(settings.duration()).dividedBy(2));
        election = new LeaderElection(
                client,
                settings.namespace().get(),
                settings.holder().orElseGet(() -> UUID.randomUUID().toString()),
                settings.duration());
        election.start();
        thread.start();
    }

    private void followLease() {
        try {
            do {
                if (leaderTerm != null && leaderTerm.isOver()) {
                    stepDown();
                }
                if (leaderTerm != null && namespaces.isSelectionOutdated()) {
                    restart();
                }
                LeaderTerm now = election == null ? LeaderTerm.ENDLESS : election.term();
                if (leaderTerm == null && !now.isOver()) {
                    act(now);
                } else if (!prepared && election != null && election.isStandby()) {
                    prepare();
                }
            } while (!ending.await(PACE_MILLIS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            LOG.debug("Stopped following the Lease");
        }
    }

    private void prepare() {
        try {
            namespaces.select();
            controllers.warmUp();
        } catch (RuntimeException e) {
            LOG.warn("Warm-up failed, so this operator will be slower to take over as the leader", e);
        }
        prepared = true;
        LOG.info("This operator is on standby and ready to take over");
    }

    private void act(LeaderTerm now) throws InterruptedException {
        LOG.info("This operator is now the leader");
        prepared = true;
        fence.open(now);
        try {
            namespaces.select();
            controllers.start();
            leaderTerm = now;
        } catch (RuntimeException e) {
            stop();
            if (namespaces.select()) {
                LOG.info("The accessible namespaces changed while the controllers were starting; starting them again");
                return;
            }
            ServerRefusal.missingRight(e)
                    .ifPresentOrElse(
                            right -> LOG.errorf(
                                    "This operator cannot do its work and gives up leadership so that another can"
                                            + " try: %s",
                                    right),
                            () -> LOG.error(
                                    "This operator cannot do its work and gives up leadership so that another can try",
                                    e));
            prepared = false;
            if (election != null) {
                election.resign();
            } else {
                ending.await(settings.duration().toMillis(), TimeUnit.MILLISECONDS);
            }
        }
    }

    /** Keeps the Lease, so {@link #followLease} starts the controllers again at once. */
    private void restart() {
        LOG.info("The accessible namespaces have changed; restarting the controllers");
        leaderTerm = null;
        stopControllers();
    }

    private void stepDown() {
        leaderTerm = null;
        stop();
        LOG.warn("This operator lost leadership and is now on standby: it could not renew the Lease in time, or"
                + " another operator holds it");
    }

    private void stop() {
        fence.close();
        stopControllers();
    }

    private void stopControllers() {
        try {
            controllers.stop();
        } catch (RuntimeException e) {
            LOG.error("This operator cannot stop its controllers and exits so that Kubernetes restarts it", e);
            Runtime.getRuntime().halt(1);
        }
    }

    /** Before the SDK's own observer, which would interrupt reconciliations while the fence is open. */
    void stop(@Observes @Priority(0) ShutdownEvent event) throws InterruptedException {
        ending.countDown();
        if (election != null) {
            election.leave();
        }
        if (!prepared) {
            // Nobody waits for what it was doing.
            thread.interrupt();
        }
        thread.join();
        namespaces.stop();
        if (leaderTerm != null) {
            // What is under way may come to its end: the fence is open until then.
            controllers.stop();
        }
        fence.close();
        if (election != null) {
            election.close();
            client.close();
        }
    }
}
