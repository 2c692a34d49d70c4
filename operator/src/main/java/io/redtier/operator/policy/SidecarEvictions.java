package io.redtier.operator.policy;

import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PreconditionsBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.redtier.compiler.injection.InjectedPod;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.operator.DaemonThreads;
import io.redtier.operator.policy.status.PolicyReporter;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.webhook.InjectionSettings;
import io.redtier.operator.webhook.SidecarEviction;
import io.redtier.runtime.document.Workload;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Evicts pods that were started without their sidecar because no webhook answered, where their owner or the chart
 * allows it: one of a workload at a time, as disruption budgets admit. Only while this operator acts and knows all
 * objects.
 */
@ApplicationScoped
public class SidecarEvictions {

    private static final Logger LOG = Logger.getLogger(SidecarEvictions.class);
    private static final Duration BETWEEN = Duration.ofSeconds(10);
    private static final Duration MEMORY = Duration.ofHours(1);

    /**
     * What is remembered of the last eviction of a workload, for an hour from when its pod has a successor.
     *
     * @param known the pods that there were; another one without a sidecar shows that evicting is no help
     * @param inVain whether that has been seen
     */
    private record Last(Instant time, Set<String> known, boolean inVain) {}

    private final PolicyWatch watch;
    private final KubernetesClient client;
    private final PolicyReporter reporter;
    private final InjectionSettings settings;
    private final Clock clock;
    private final Map<Workload, Last> last = new HashMap<>();
    private final ScheduledExecutorService executor =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("sidecar-evictions"));

    public SidecarEvictions(
            PolicyWatch watch,
            KubernetesClient client,
            PolicyReporter reporter,
            InjectionSettings settings,
            Clock clock) {
        this.watch = watch;
        this.client = client;
        this.reporter = reporter;
        this.settings = settings;
        this.clock = clock;
    }

    void start(@Observes StartupEvent event) {
        // Without a webhook the next pod would be no better.
        if (settings.webhook().port().isPresent()) {
            Future<?> unused = executor.scheduleWithFixedDelay(
                    this::evictNext, BETWEEN.toMillis(), BETWEEN.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    void stop(@Observes ShutdownEvent event) {
        executor.shutdownNow();
    }

    /** Nothing may escape: the executor would not look again. */
    void evictNext() {
        if (!watch.isComplete()) {
            return;
        }
        try {
            Instant forgotten = clock.instant().minus(MEMORY);
            last.values().removeIf(eviction -> eviction.time().isBefore(forgotten));
            watch.injectedPods().toEvict(settings.evictWithoutSidecar()).forEach(this::tryToEvict);
        } catch (RuntimeException e) {
            LOG.warn("Cannot check for pods that are missing their sidecar; will retry", e);
        }
    }

    private void tryToEvict(Workload workload) {
        try {
            evict(workload);
        } catch (KubernetesClientException e) {
            LOG.warnf(
                    "Cannot evict a pod of %s that is missing its sidecar: %s. Will retry",
                    PublishedNames.text(workload), e.getMessage());
        }
    }

    private void evict(Workload workload) {
        Last before = last.get(workload);
        if (before != null && before.inVain()) {
            return;
        }
        // Asked for now: what is watched may be a moment old, and does not tell who is ready.
        List<Pod> pods = client
                .pods()
                .inNamespace(workload.namespace())
                .withLabel(InjectedPod.LABEL)
                .withLabelNotIn(InjectedPod.LABEL, InjectedPod.MOUNT)
                .list()
                .getItems()
                .stream()
                .filter(pod ->
                        InjectedPod.workloadOf(pod).filter(workload::equals).isPresent())
                .toList();
        List<Pod> successors = before == null
                ? List.of()
                : pods.stream()
                        .filter(pod -> !before.known().contains(uid(pod)))
                        .toList();
        if (before != null && successors.isEmpty()) {
            // A quota may be in the way of a new pod: the others have to stay, for however long that takes.
            last.put(workload, new Last(clock.instant(), before.known(), false));
            return;
        }
        if (successors.stream().anyMatch(pod -> SidecarEviction.isWanted(pod, settings.evictWithoutSidecar()))) {
            reporter.notInjectedAgain(workload);
            last.put(workload, new Last(clock.instant(), uids(pods), true));
            return;
        }
        SidecarEviction.next(pods, settings.evictWithoutSidecar())
                .filter(this::evict)
                .ifPresent(pod -> {
                    last.put(workload, new Last(clock.instant(), uids(pods), false));
                    reporter.evicted(workload, pod.getMetadata().getName());
                });
    }

    /**
     * Whether no disruption budget is against it. The client would ask again and again, and hold up all other
     * workloads.
     */
    private boolean evict(Pod pod) {
        String namespace = pod.getMetadata().getNamespace();
        String name = pod.getMetadata().getName();
        return client.newClient(new RequestConfigBuilder()
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .adapt(KubernetesClient.class)
                .pods()
                .inNamespace(namespace)
                .withName(name)
                .evict(new EvictionBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName(name)
                        .endMetadata()
                        .withDeleteOptions(new DeleteOptionsBuilder()
                                .withPreconditions(new PreconditionsBuilder()
                                        .withUid(uid(pod))
                                        .build())
                                .build())
                        .build());
    }

    private static Set<String> uids(List<Pod> pods) {
        return pods.stream().map(SidecarEvictions::uid).collect(Collectors.toSet());
    }

    private static String uid(Pod pod) {
        return pod.getMetadata().getUid();
    }
}
