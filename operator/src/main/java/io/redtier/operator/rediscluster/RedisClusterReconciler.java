package io.redtier.operator.rediscluster;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.MaxReconciliationInterval;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.leaderelection.LeadershipAware;
import io.redtier.operator.rediscluster.exporter.ExporterStatefulSet;
import io.redtier.operator.rediscluster.externalaccess.ExternalDisruptionBudget;
import io.redtier.operator.rediscluster.externalaccess.ExternalGateway;
import io.redtier.operator.rediscluster.externalaccess.ExternalNetworkPolicy;
import io.redtier.operator.rediscluster.externalaccess.ExternalSecret;
import io.redtier.operator.rediscluster.externalaccess.ExternalService;
import io.redtier.operator.rediscluster.resources.AuthSecret;
import io.redtier.operator.rediscluster.resources.BindingSecret;
import io.redtier.operator.rediscluster.resources.ClientNetworkPolicy;
import io.redtier.operator.rediscluster.resources.ClientSecret;
import io.redtier.operator.rediscluster.resources.ConfigurationMap;
import io.redtier.operator.rediscluster.resources.DisruptionBudgets;
import io.redtier.operator.rediscluster.resources.Informers;
import io.redtier.operator.rediscluster.resources.Preconditions;
import io.redtier.operator.rediscluster.resources.RedisStatefulSet;
import io.redtier.operator.rediscluster.resources.SentinelStatefulSet;
import io.redtier.operator.rediscluster.resources.Services;
import io.redtier.operator.rediscluster.resources.TlsSecrets;
import io.redtier.operator.rediscluster.resources.UsersSecret;
import io.redtier.operator.rediscluster.status.StatusReport;
import io.redtier.operator.status.StatusPatch;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Reconciles a RedisCluster: observe its nodes, configure them, apply its objects, execute the plan, report. */
// Also bounds the wait after the last retry, which would be ten hours else.
@ControllerConfiguration(
        name = "rediscluster",
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 30, timeUnit = TimeUnit.SECONDS))
@Workflow(
        explicitInvocation = true,
        dependents = {
            @Dependent(
                    type = AuthSecret.class,
                    useEventSourceWithName = Informers.SECRETS,
                    reconcilePrecondition = Preconditions.GeneratesPassword.class),
            @Dependent(
                    type = UsersSecret.class,
                    useEventSourceWithName = Informers.SECRETS,
                    reconcilePrecondition = Preconditions.HasPassword.class),
            @Dependent(
                    type = ClientSecret.class,
                    useEventSourceWithName = Informers.SECRETS,
                    reconcilePrecondition = Preconditions.HasPassword.class),
            @Dependent(
                    type = TlsSecrets.OfAuthority.class,
                    useEventSourceWithName = Informers.SECRETS,
                    reconcilePrecondition = TlsSecrets.ForAuthority.class),
            @Dependent(
                    type = TlsSecrets.OfNodes.class,
                    useEventSourceWithName = Informers.SECRETS,
                    reconcilePrecondition = TlsSecrets.ForNodes.class),
            @Dependent(
                    type = TlsSecrets.OfSentinels.class,
                    useEventSourceWithName = Informers.SECRETS,
                    reconcilePrecondition = TlsSecrets.ForSentinels.class),
            @Dependent(type = ConfigurationMap.class, useEventSourceWithName = Informers.CONFIG_MAPS),
            @Dependent(
                    type = BindingSecret.class,
                    useEventSourceWithName = Informers.SECRETS,
                    reconcilePrecondition = Preconditions.KnowsPassword.class),
            @Dependent(type = Services.PrimaryService.class, useEventSourceWithName = Informers.SERVICES),
            @Dependent(
                    type = Services.ReadService.class,
                    useEventSourceWithName = Informers.SERVICES,
                    reconcilePrecondition = Preconditions.HasReadService.class),
            @Dependent(type = Services.NodesService.class, useEventSourceWithName = Informers.SERVICES),
            @Dependent(type = RedisStatefulSet.class, useEventSourceWithName = Informers.STATEFUL_SETS),
            @Dependent(
                    type = DisruptionBudgets.RedisDisruptionBudget.class,
                    useEventSourceWithName = Informers.DISRUPTION_BUDGETS,
                    reconcilePrecondition = Preconditions.ManagesDisruptionBudgets.class),
            @Dependent(
                    type = ClientNetworkPolicy.class,
                    useEventSourceWithName = Informers.NETWORK_POLICIES,
                    reconcilePrecondition = Preconditions.IsolatesNetwork.class),
            @Dependent(
                    type = ExternalService.class,
                    name = RedisClusterReconciler.EXTERNAL_SERVICE, // the others tell of its ports
                    useEventSourceWithName = Informers.SERVICES,
                    reconcilePrecondition = Preconditions.LetsClientsIn.class),
            @Dependent(
                    type = ExternalSecret.class,
                    dependsOn = RedisClusterReconciler.EXTERNAL_SERVICE,
                    useEventSourceWithName = Informers.SECRETS,
                    reconcilePrecondition = Preconditions.HasEntrance.class),
            @Dependent(
                    type = ExternalGateway.class,
                    dependsOn = RedisClusterReconciler.EXTERNAL_SERVICE,
                    useEventSourceWithName = Informers.DEPLOYMENTS,
                    reconcilePrecondition = Preconditions.HasEntrance.class),
            @Dependent(
                    type = ExternalNetworkPolicy.class,
                    useEventSourceWithName = Informers.NETWORK_POLICIES,
                    reconcilePrecondition = Preconditions.LetsClientsIn.class),
            @Dependent(
                    type = ExternalDisruptionBudget.class,
                    useEventSourceWithName = Informers.DISRUPTION_BUDGETS,
                    reconcilePrecondition = Preconditions.ManagesExternalDisruptionBudget.class),
            @Dependent(
                    type = Services.SentinelService.class,
                    useEventSourceWithName = Informers.SERVICES,
                    reconcilePrecondition = Preconditions.HasSentinels.class),
            @Dependent(
                    type = Services.SentinelNodesService.class,
                    useEventSourceWithName = Informers.SERVICES,
                    reconcilePrecondition = Preconditions.HasSentinels.class),
            @Dependent(
                    type = SentinelStatefulSet.class,
                    useEventSourceWithName = Informers.STATEFUL_SETS,
                    reconcilePrecondition = Preconditions.HasSentinels.class),
            @Dependent(
                    type = DisruptionBudgets.SentinelDisruptionBudget.class,
                    useEventSourceWithName = Informers.DISRUPTION_BUDGETS,
                    reconcilePrecondition = Preconditions.ManagesSentinelDisruptionBudget.class),
            @Dependent(
                    type = ExporterStatefulSet.class,
                    useEventSourceWithName = Informers.STATEFUL_SETS,
                    reconcilePrecondition = Preconditions.HasExporter.class)
        })
public class RedisClusterReconciler implements Reconciler<RedisCluster>, LeadershipAware<RedisCluster> {

    static final String EXTERNAL_SERVICE = "external-service";
    private final List<Consumer<Reconciliation>> steps;
    private final StepRunner runner;
    private final NodeSteps nodes;

    RedisClusterReconciler(
            StepRunner runner,
            SpecSteps spec,
            NodeSteps nodes,
            ResourceStep resources,
            RolloutStep rollout,
            FeatureSteps features,
            PlanStep plan,
            StatusSteps status) {
        this.runner = runner;
        this.nodes = nodes;
        this.steps = List.of(
                // Phase 1: resolve the spec.
                nodes::ignoreSentinelsIfPaused,
                // The next two steps may restore the status, so they precede all steps that read it.
                spec::adoptObjects,
                spec::recallSourceRecord,
                spec::resolveEffectiveSpec,
                // Phase 2: observe the Redis nodes, and follow the primary.
                nodes::observe,
                runner::markObserved,
                // Before any step that may take long, because clients wait for the Services.
                plan::followPrimary,
                plan::disconnectFormerPrimaries,
                // Phase 3: apply the spec.
                // Before setDirectives and applyObjects, which need to know whether pods may be replaced.
                rollout::recallFleetPlace,
                // Before setDirectives, which would set the maxmemory that it objects to.
                nodes::checkMaxMemory,
                // Before applyObjects, so that no pod starts with a directive that Redis has rejected.
                nodes::setDirectives,
                // After the last step that observes again, which would lose the grant.
                plan::grantRecovery,
                spec::advanceModeChange,
                resources::applyObjects,
                // Phase 4: complete the plan. Only the steps from here on can read pass.state.
                rollout::planReplacements,
                plan::reportRecovery,
                // Before execute and writeStatus, which publish the approvals.
                status::withholdEarlyApprovals,
                rollout::updateFleetPlace,
                // Phase 5: maintain the Redis nodes, run the features, and collect the status.
                nodes::updateUsers,
                nodes::killOverdueScripts,
                // Before execute, because it withholds slot moves whose fork has no room.
                nodes::rewriteDamagedFiles,
                status::collectConditions,
                resources::deliverCertificates,
                rollout::reportMaintenance,
                status::reportPasswords,
                status::reportTls,
                status::reportEndpoints,
                status::reportDoubtfulValues,
                features::scheduleBackups,
                features::restoreBackup,
                features::autoscale,
                features::upgradeMinorVersion,
                // After updateFleetPlace and upgradeMinorVersion, which both use the queue.
                rollout::reportFleetPlace,
                // Before execute, because a promotion cancels the plan.
                features::followSource,
                // Phase 6: execute the plan, and write the status.
                resources::unblockDrains,
                plan::execute,
                rollout::recordMove,
                nodes::listenToSentinels,
                // Last, because it ends the reconciliation.
                status::writeStatus);
    }

    @Override
    public UpdateControl<RedisCluster> reconcile(RedisCluster cluster, Context<RedisCluster> context) {
        UpdateControl<RedisCluster> result = runner.run(steps, cluster, context);
        return StatusPatch.finish(result, context);
    }

    @Override
    public void warmUp(RedisCluster cluster, Context<RedisCluster> context) {
        nodes.warmUp(cluster, context);
    }

    @Override
    public void reportUnobserved(RedisCluster cluster, Context<RedisCluster> context) {
        runner.reportUnobserved(cluster, context);
    }

    /** Marks the status as outdated after repeated failures. A single failure may be transient. */
    @Override
    public ErrorStatusUpdateControl<RedisCluster> updateErrorStatus(
            RedisCluster cluster, Context<RedisCluster> context, Exception e) {
        context.getRetryInfo()
                .filter(retry -> retry.getAttemptCount() >= 2)
                .flatMap(retry -> runner.failed(cluster, context, e))
                .ifPresent(patch -> StatusReport.writeOutdated(patch, context));
        return ErrorStatusUpdateControl.defaultErrorProcessing();
    }

    @Override
    public List<EventSource<?, RedisCluster>> prepareEventSources(EventSourceContext<RedisCluster> context) {
        return runner.eventSources(context);
    }
}
