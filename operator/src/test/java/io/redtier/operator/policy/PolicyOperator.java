package io.redtier.operator.policy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.operator.admission.NamespaceLimitsCache;
import io.redtier.operator.connection.NodeConnector;
import io.redtier.operator.leaderelection.Fence;
import io.redtier.operator.namespaces.WatchedNamespaces;
import io.redtier.operator.policy.instances.InstanceReports;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.publish.CachePurge;
import io.redtier.operator.policy.publish.QuotaRequests;
import io.redtier.operator.policy.publish.SuspendedCaches;
import io.redtier.operator.policy.publish.WorkloadPublisher;
import io.redtier.operator.policy.queues.QueueMonitor;
import io.redtier.operator.policy.ratelimitservice.RateLimitServices;
import io.redtier.operator.policy.recording.PolicyRecordings;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.policy.status.PolicyProblemMetrics;
import io.redtier.operator.policy.status.PolicyReporter;
import io.redtier.operator.policy.usage.PolicyUsage;
import io.redtier.operator.policy.usage.UsageMonitor;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.status.EventRecorder;
import io.redtier.operator.threads.NamespaceShares;
import io.redtier.operator.usage.LatestUsage;
import io.redtier.runtime.document.Workload;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/** One run of the policy controllers, wired without Quarkus. */
final class PolicyOperator {

    private final Operator operator;
    private final PolicyWatch watch;
    private final SidecarEvictions evictions;

    /** Starts the controllers. */
    PolicyOperator(
            KubernetesClient kubernetes,
            Settings settings,
            WatchedNamespaces namespaces,
            MeterRegistry metrics,
            Clock reportClock,
            Consumer<Workload> onPublish,
            Consumer<Workload> onBindingCheck) {
        Clock clock = Clock.systemUTC();
        watch = new PolicyWatch(kubernetes, settings.policy(), namespaces);
        PolicyReporter reporter =
                new PolicyReporter(new EventRecorder(kubernetes, clock, settings.operator()), metrics, watch);
        RedisDocuments documents = new RedisDocuments(settings.operator());
        CachePurge emptying = new CachePurge(watch, kubernetes, documents, clock);
        SuspendedCaches suspended = new SuspendedCaches(emptying);
        RateLimitServices services =
                new RateLimitServices(watch, settings.injection(), new NamespaceLimitsCache(kubernetes, clock));
        WorkloadPublisher publisher =
                new WorkloadPublisher(
                        watch, kubernetes, documents, reporter, suspended, services, settings.policy(), clock) {
                    @Override
                    public PublishResult publish(Workload workload) {
                        onPublish.accept(workload);
                        return super.publish(workload);
                    }

                    @Override
                    public void trimBinding(Workload workload) {
                        super.trimBinding(workload);
                        onBindingCheck.accept(workload);
                    }
                };
        InstanceReports reports = new InstanceReports(watch, kubernetes, documents, settings.policy(), reportClock);
        LatestUsage usage = new LatestUsage();
        UsageMonitor monitor = new UsageMonitor(
                watch,
                kubernetes,
                new NodeConnector(settings.operator(), Fence.open()),
                usage,
                metrics,
                settings.policy(),
                clock);
        QueueMonitor queues =
                new QueueMonitor(watch, kubernetes, documents, reporter, metrics, settings.policy(), clock);
        PolicyReconciliation control = new PolicyReconciliation(
                watch,
                new PolicyPublication(
                        watch,
                        publisher,
                        reports,
                        services,
                        settings.policy(),
                        Settings.with(Map.of("redtier.cluster-domain", "example.internal"))
                                .operator()),
                reporter,
                emptying,
                new RedisQueries(
                        new QuotaRequests(watch, kubernetes, documents, clock),
                        queues,
                        new PolicyRecordings(watch, kubernetes, documents, clock),
                        reporter),
                suspended,
                new PolicyUsage(watch, usage),
                clock);
        OrphanedUsers orphanedUsers =
                new OrphanedUsers(watch, publisher, kubernetes, documents, reporter, settings.policy(), clock);
        PolicyRemoval policyRemoval =
                new PolicyRemoval(watch, publisher, kubernetes, reporter, settings.policy(), clock);
        evictions = new SidecarEvictions(watch, kubernetes, reporter, settings.injection(), clock);
        operator = new Operator(overrider -> overrider
                .withKubernetesClient(kubernetes)
                .checkingCRDAndValidateLocalModel(false)
                .withCloseClientOnStop(false));
        PolicyController controller = new PolicyController(
                control, watch, orphanedUsers, policyRemoval, new PolicyProblemMetrics(metrics), monitor, queues);
        NamespaceShares shares = new NamespaceShares(32);
        EventRecorder events = new EventRecorder(kubernetes, clock, settings.operator());
        operator.register(new CachePolicyReconciler(controller, shares, events));
        operator.register(new RateLimitPolicyReconciler(controller, shares, events));
        operator.start();
    }

    PolicyWatch watch() {
        return watch;
    }

    SidecarEvictions evictions() {
        return evictions;
    }

    /** The SDK leaves its scheduler running, whose thread wakes every 10 ms. */
    void stop() {
        ExecutorService scheduler =
                operator.getConfigurationService().getExecutorServiceManager().scheduledExecutorService();
        operator.stop();
        scheduler.shutdownNow();
    }
}
