package io.redtier.operator.policy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.policy.queues.QueueMonitor;
import io.redtier.operator.policy.status.PolicyProblemMetrics;
import io.redtier.operator.policy.usage.UsageMonitor;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.status.StatusPatch;
import jakarta.enterprise.context.ApplicationScoped;

/** What the reconcilers of both kinds of policy have in common. Thread-safe. */
@ApplicationScoped
public class PolicyController {

    private final PolicyReconciliation reconciliation;
    private final PolicyWatch watch;
    private final OrphanedUsers orphanedUsers;
    private final PolicyRemoval policyRemoval;
    private final PolicyProblemMetrics problems;
    private final UsageMonitor usage;
    private final QueueMonitor queues;

    public PolicyController(
            PolicyReconciliation reconciliation,
            PolicyWatch watch,
            OrphanedUsers orphanedUsers,
            PolicyRemoval policyRemoval,
            PolicyProblemMetrics problems,
            UsageMonitor usage,
            QueueMonitor queues) {
        this.queues = queues;
        this.reconciliation = reconciliation;
        this.watch = watch;
        this.orphanedUsers = orphanedUsers;
        this.policyRemoval = policyRemoval;
        this.problems = problems;
        this.usage = usage;
    }

    /**
     * Publishes the documents that a policy has a part in, and returns the write of its status if that has changed.
     *
     * @param fresh a new object of the kind, for the status alone
     */
    <P extends CustomResource<?, PolicyStatus>> UpdateControl<P> reconcile(PolicyKind kind, P policy, P fresh) {
        PolicyReconciliation.Outcome outcome = reconciliation.reconcile(kind, policy, policy.getStatus());
        UpdateControl<P> update = outcome.status()
                .map(status -> UpdateControl.patchStatus(StatusPatch.of(policy, fresh, status)))
                .orElseGet(UpdateControl::noUpdate);
        outcome.again().ifPresent(update::rescheduleAfter);
        return update;
    }

    private void updateMetrics(HasMetadata policy, boolean gone) {
        problems.changed(policy, gone);
        if (gone && policy instanceof CachePolicy) {
            queues.forget(new PolicyId(
                    PolicyKind.CACHE,
                    policy.getMetadata().getNamespace(),
                    policy.getMetadata().getName()));
        }
    }

    /** What has policies of a kind reconciled again. */
    <P extends CustomResource<?, PolicyStatus>> EventSource<?, P> eventSource(PolicyKind kind) {
        return new PolicyEvents<>(kind);
    }

    /**
     * Event source fed by the {@link PolicyWatch}, which starts with the first controller that starts.
     *
     * @param <P> the kind of policy
     */
    private final class PolicyEvents<P extends CustomResource<?, PolicyStatus>> extends SimpleInboundEventSource<P> {

        private final PolicyKind kind;

        PolicyEvents(PolicyKind kind) {
            super("policy-watch");
            this.kind = kind;
        }

        @Override
        public void start() {
            super.start();
            watch.onAffected(kind, id -> propagateEvent(new ResourceID(id.name(), id.namespace())));
            policyRemoval.listen();
            watch.onProblem(PolicyController.this::updateMetrics);
            watch.start();
            policyRemoval.lookBack();
            orphanedUsers.start();
            usage.start();
        }

        @Override
        public void stop() {
            super.stop();
            usage.stop(BackgroundTasks::end);
            orphanedUsers.stop();
            policyRemoval.stop();
            watch.stop();
            problems.clear();
            queues.clear();
        }
    }
}
