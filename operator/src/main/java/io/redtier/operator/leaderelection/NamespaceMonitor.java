package io.redtier.operator.leaderelection;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.crds.conditions.EventReasons.OperatorEvent;
import io.redtier.operator.DaemonThreads;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.namespaces.NamespaceAccess;
import io.redtier.operator.namespaces.WatchedNamespaces;
import io.redtier.operator.status.EventRecorder;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Checks the access to the namespaces of {@code watchNamespaces} regularly, on the leader and on standby. The leader
 * reports inaccessible namespaces in Events of the Lease. Does nothing if all namespaces are watched. Thread-safe once
 * started.
 */
@ApplicationScoped
public class NamespaceMonitor {

    private static final Logger LOG = Logger.getLogger(NamespaceMonitor.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final WatchedNamespaces namespaces;
    private final Fence fence;
    private final Config config;
    private final OperatorConfig settings;
    private final MeterRegistry metrics;
    private final Clock clock;
    private KubernetesClient client;
    private NamespaceAccess access;
    private EventRecorder events;
    private ScheduledExecutorService executor;

    public NamespaceMonitor(
            WatchedNamespaces namespaces,
            Fence fence,
            Config config,
            OperatorConfig settings,
            MeterRegistry metrics,
            Clock clock) {
        this.namespaces = namespaces;
        this.fence = fence;
        this.config = config;
        this.settings = settings;
        this.metrics = metrics;
        this.clock = clock;
    }

    void start() {
        if (namespaces.isEverywhere()) {
            return;
        }
        // Not the controllers' client: access reviews are POST requests, which the fence rejects on standby.
        client = KubernetesClients.unfenced(config, TIMEOUT);
        access = new NamespaceAccess(namespaces.configured(), client, metrics);
        events = new EventRecorder(client, clock, settings);
        executor = Executors.newSingleThreadScheduledExecutor(new DaemonThreads("namespaces"));
        Future<?> unused =
                executor.scheduleWithFixedDelay(this::checkAndReport, 0, INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }

    /** Nothing may escape, or the executor would not check again. */
    private void checkAndReport() {
        try {
            access.check();
            List<String> problems = access.problems();
            if (fence.isOpen() && !problems.isEmpty()) {
                settings.lease()
                        .namespace()
                        .map(namespace -> client.resources(Lease.class)
                                .inNamespace(namespace)
                                .withName(LeaderElection.NAME)
                                .get())
                        .ifPresent(lease -> problems.forEach(
                                problem -> events.record(lease, OperatorEvent.NAMESPACE_INACCESSIBLE, problem)));
            }
        } catch (RuntimeException e) {
            LOG.warnf("Cannot report inaccessible namespaces, will retry: %s", e.getMessage());
        }
    }

    /**
     * Checks now, and selects the accessible namespaces for the next start of the controllers, which must be stopped.
     *
     * @return whether the selection has changed
     */
    boolean select() {
        if (namespaces.isEverywhere()) {
            return false;
        }
        access.check();
        List<String> before = namespaces.active();
        namespaces.activate(access.accessible());
        return !before.equals(namespaces.active());
    }

    /** Whether the selected namespaces differ from those that were accessible at the last check. */
    boolean isSelectionOutdated() {
        return !namespaces.isEverywhere() && !namespaces.active().equals(access.accessible());
    }

    void stop() {
        if (executor != null) {
            executor.shutdownNow();
            client.close();
        }
    }
}
