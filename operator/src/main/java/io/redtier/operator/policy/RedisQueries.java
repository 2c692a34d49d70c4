package io.redtier.operator.policy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.publish.QuotaRequests;
import io.redtier.operator.policy.queues.QueueMonitor;
import io.redtier.operator.policy.status.PolicyReporter;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Fills in the parts of a policy's status for which the operator queries the policy's own keys. Thread-safe. */
@Singleton
final class RedisQueries {
    private final QuotaRequests quotas;
    private final QueueMonitor queues;
    private final PolicyReporter reporter;

    RedisQueries(QuotaRequests quotas, QueueMonitor queues, PolicyReporter reporter) {
        this.quotas = quotas;
        this.queues = queues;
        this.reporter = reporter;
    }

    /** Returns when to call again. {@code before} may be null. */
    Optional<Duration> addTo(
            PolicyStatus status, HasMetadata object, Policy policy, List<PublishResult> targets, PolicyStatus before) {
        if (policy.id().kind() == PolicyKind.CACHE) {
            return queues.addTo(status, policy, targets, before);
        }
        status.setSubjectUsage(quotas.answer(
                policy,
                targets,
                before,
                request -> reporter.quotaReset(object, request, policy.options().topKeys())));
        return Optional.empty();
    }
}
