package io.redtier.operator.policy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.publish.QuotaRequests;
import io.redtier.operator.policy.queues.QueueMonitor;
import io.redtier.operator.policy.recording.PolicyRecordings;
import io.redtier.operator.policy.status.PolicyReporter;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Fills in the parts of a policy's status for which the operator queries the policy's own keys. Thread-safe. */
@Singleton
final class RedisQueries {
    private final QuotaRequests quotas;
    private final QueueMonitor queues;
    private final PolicyRecordings recordings;
    private final PolicyReporter reporter;

    RedisQueries(QuotaRequests quotas, QueueMonitor queues, PolicyRecordings recordings, PolicyReporter reporter) {
        this.recordings = recordings;
        this.quotas = quotas;
        this.queues = queues;
        this.reporter = reporter;
    }

    /** Returns when to call again. {@code before} may be null. */
    Optional<Duration> addTo(
            PolicyStatus status, HasMetadata object, Policy policy, List<PublishResult> targets, PolicyStatus before) {
        Optional<Duration> recording = recordings.addTo(status, policy, targets, before);
        if (policy.id().kind() == PolicyKind.CACHE) {
            return Stream.of(recording, queues.addTo(status, policy, targets, before))
                    .flatMap(Optional::stream)
                    .min(Duration::compareTo);
        }
        status.setSubjectUsage(
                quotas.answer(policy, targets, before, request -> reporter.quotaReset(object, policy, request)));
        return recording;
    }
}
