package io.redtier.operator.policy;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.MaxReconciliationInterval;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.operator.status.EventRecorder;
import io.redtier.operator.status.ReconcileFailures;
import io.redtier.operator.status.StatusPatch;
import io.redtier.operator.threads.ControllerShare;
import io.redtier.operator.threads.NamespaceShares;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reconciles RateLimitPolicy objects: publishes the documents that they have a part in, and writes their status. */
// Also bounds the wait after the last retry, which would be ten hours else.
@ControllerConfiguration(
        name = "ratelimitpolicy",
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 30, timeUnit = TimeUnit.SECONDS))
public class RateLimitPolicyReconciler implements Reconciler<RateLimitPolicy> {

    private final PolicyController controller;
    private final EventRecorder events;
    private final ControllerShare<RateLimitPolicy> share;

    public RateLimitPolicyReconciler(PolicyController controller, NamespaceShares shares, EventRecorder events) {
        this.events = events;
        this.controller = controller;
        this.share = shares.of(RateLimitPolicy.class);
    }

    @Override
    public List<EventSource<?, RateLimitPolicy>> prepareEventSources(EventSourceContext<RateLimitPolicy> context) {
        return List.of(controller.eventSource(PolicyKind.RATE_LIMIT), share);
    }

    @Override
    public UpdateControl<RateLimitPolicy> reconcile(RateLimitPolicy policy, Context<RateLimitPolicy> context) {
        UpdateControl<RateLimitPolicy> result = share.run(
                policy, context, () -> controller.reconcile(PolicyKind.RATE_LIMIT, policy, new RateLimitPolicy()));
        return StatusPatch.finish(result, context);
    }

    @Override
    public ErrorStatusUpdateControl<RateLimitPolicy> updateErrorStatus(
            RateLimitPolicy policy, Context<RateLimitPolicy> context, Exception e) {
        return ReconcileFailures.report(policy, context, e, events);
    }
}
