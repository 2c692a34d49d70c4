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
import io.redtier.crds.policy.CachePolicy;
import io.redtier.operator.status.EventRecorder;
import io.redtier.operator.status.ReconcileFailures;
import io.redtier.operator.status.StatusPatch;
import io.redtier.operator.threads.ControllerShare;
import io.redtier.operator.threads.NamespaceShares;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reconciles CachePolicy objects: publishes the documents that they have a part in, and writes their status. */
// Also bounds the wait after the last retry, which would be ten hours else.
@ControllerConfiguration(
        name = "cachepolicy",
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 30, timeUnit = TimeUnit.SECONDS))
public class CachePolicyReconciler implements Reconciler<CachePolicy> {

    private final PolicyController controller;
    private final EventRecorder events;
    private final ControllerShare<CachePolicy> share;

    public CachePolicyReconciler(PolicyController controller, NamespaceShares shares, EventRecorder events) {
        this.events = events;
        this.controller = controller;
        this.share = shares.of(CachePolicy.class);
    }

    @Override
    public List<EventSource<?, CachePolicy>> prepareEventSources(EventSourceContext<CachePolicy> context) {
        return List.of(controller.eventSource(PolicyKind.CACHE), share);
    }

    @Override
    public UpdateControl<CachePolicy> reconcile(CachePolicy policy, Context<CachePolicy> context) {
        UpdateControl<CachePolicy> result =
                share.run(policy, context, () -> controller.reconcile(PolicyKind.CACHE, policy, new CachePolicy()));
        return StatusPatch.finish(result, context);
    }

    @Override
    public ErrorStatusUpdateControl<CachePolicy> updateErrorStatus(
            CachePolicy policy, Context<CachePolicy> context, Exception e) {
        return ReconcileFailures.report(policy, context, e, events);
    }
}
