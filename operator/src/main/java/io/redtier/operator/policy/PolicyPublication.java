package io.redtier.operator.policy;

import io.redtier.compiler.injection.SidecarBypassCheck;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.warnings.UndeclaredQueues;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.network.ClusterDomain;
import io.redtier.operator.policy.instances.InstanceReports;
import io.redtier.operator.policy.model.PolicySettings;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.publish.WorkloadPublisher;
import io.redtier.operator.policy.ratelimitservice.RateLimitServices;
import io.redtier.operator.policy.status.PolicyAncestors;
import io.redtier.operator.policy.status.PolicyStatuses;
import io.redtier.operator.policy.status.PrefixOnlyStatus;
import io.redtier.operator.policy.status.SidecarWarnings;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.runtime.document.Workload;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Publishes the documents of a policy's workloads, and derives the policy's status from the results. Thread-safe. */
@Singleton
final class PolicyPublication {

    private final PolicyWatch watch;
    private final WorkloadPublisher publisher;
    private final InstanceReports reports;
    private final RateLimitServices services;
    private final PolicySettings settings;
    private final ClusterDomain domain;

    PolicyPublication(
            PolicyWatch watch,
            WorkloadPublisher publisher,
            InstanceReports reports,
            RateLimitServices services,
            PolicySettings settings,
            OperatorConfig config) {
        this.watch = watch;
        this.publisher = publisher;
        this.reports = reports;
        this.services = services;
        this.settings = settings;
        this.domain = ClusterDomain.of(config.clusterDomain());
    }

    List<PublishResult> publish(Policy policy) {
        Set<Workload> workloads = new LinkedHashSet<>(policy.targets().workloads());
        // Former targets must lose the policy's entries.
        workloads.addAll(watch.publishedWith(policy));
        return workloads.stream()
                .map(workload -> reports.addTo(publisher.publishFor(policy, workload)))
                .toList();
    }

    /** Returns the results for the current targets, with their warnings. */
    List<PublishResult> targets(Policy policy, List<PublishResult> results) {
        return results.stream()
                .filter(result -> policy.targets().workloads().contains(result.workload()))
                .map(result -> result.about(policy.id(), warnings(policy, result.workload())))
                .toList();
    }

    PolicyStatus status(Policy policy, List<PublishResult> targets, PolicyStatus before, Instant now) {
        List<SidecarBypassCheck> bypasses = policy.targets().workloads().stream()
                .flatMap(workload -> watch.injectedPods().bypasses(workload).stream())
                .toList();
        PolicyStatus status = PolicyStatuses.of(
                policy,
                targets,
                notReady(policy),
                bypasses,
                services.health(policy.id().namespace()),
                before,
                now);
        if (status.getGateway() != null) {
            status.getGateway().setClusterDomain(domain.name());
        }
        watch.routes()
                .latest(policy.id().namespace())
                .ifPresent(routes -> PolicyAncestors.addTo(status, policy, targets, routes, before, now));
        return status;
    }

    Optional<StatusCondition> undeclaredQueues(Policy policy) {
        return UndeclaredQueues.of(policy, watch::policiesOf, workload -> watch.injectedPods().of(workload).stream()
                .flatMap(pod -> pod.queues().stream())
                .toList());
    }

    private Map<ClusterId, String> notReady(Policy policy) {
        String namespace = policy.id().namespace();
        Map<ClusterId, String> notReady = new TreeMap<>();
        for (ClusterId id : policy.clusters()) {
            // The state of a Redis that does not allow the namespace is not for this policy to show.
            watch.cluster(id)
                    .filter(cluster -> cluster.facts()
                            .access()
                            .admits(id.namespace(), namespace, watch.namespaceLabels(namespace)))
                    .map(cluster -> cluster.connection().notReady())
                    .ifPresent(why -> notReady.put(id, why));
        }
        return notReady;
    }

    private List<String> warnings(Policy policy, Workload workload) {
        return Stream.concat(
                        SidecarWarnings.of(
                                policy, workload, watch.injectedPods().of(workload))
                                .stream(),
                        Stream.concat(reports.warnings(workload).stream(), isolationWarnings(policy)))
                .toList();
    }

    private Stream<String> isolationWarnings(Policy policy) {
        return policy.clusters().stream()
                .flatMap(id -> watch.cluster(id).stream())
                .flatMap(cluster -> PrefixOnlyStatus.warning(policy, cluster.connection()).stream());
    }

    /** No watched object changes when a CRD is installed. */
    Optional<Duration> crdCheck(Policy policy) {
        return Optional.of(settings.crdCheck())
                .filter(interval -> !policy.attachment().routes().isEmpty()
                        && watch.routes().awaitsCrd(policy.id().namespace()));
    }
}
