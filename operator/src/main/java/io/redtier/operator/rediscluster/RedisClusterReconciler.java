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
import io.redtier.operator.rediscluster.ApplyPhase.Applied;
import io.redtier.operator.rediscluster.ExecutePhase.Executed;
import io.redtier.operator.rediscluster.PlanPhase.Planned;
import io.redtier.operator.rediscluster.exporter.ExporterStatefulSet;
import io.redtier.operator.rediscluster.externalaccess.ExternalDisruptionBudget;
import io.redtier.operator.rediscluster.externalaccess.ExternalGateway;
import io.redtier.operator.rediscluster.externalaccess.ExternalNetworkPolicy;
import io.redtier.operator.rediscluster.externalaccess.ExternalSecret;
import io.redtier.operator.rediscluster.externalaccess.ExternalService;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.plan.Step;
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
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Reconciles a RedisCluster in six phases. Each phase takes the results of earlier ones. */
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
    private final ReconciliationRunner runner;
    private final QuietChecks quiet;
    private final ResolvePhase resolve;
    private final ObservePhase observe;
    private final ApplyPhase apply;
    private final PlanPhase plan;
    private final ExecutePhase execute;
    private final ReportPhase report;

    RedisClusterReconciler(
            ReconciliationRunner runner,
            QuietChecks quiet,
            ResolvePhase resolve,
            ObservePhase observe,
            ApplyPhase apply,
            PlanPhase plan,
            ExecutePhase execute,
            ReportPhase report) {
        this.runner = runner;
        this.quiet = quiet;
        this.resolve = resolve;
        this.observe = observe;
        this.apply = apply;
        this.plan = plan;
        this.execute = execute;
        this.report = report;
    }

    @Override
    public UpdateControl<RedisCluster> reconcile(RedisCluster cluster, Context<RedisCluster> context) {
        UpdateControl<RedisCluster> result = runner.run(
                cluster,
                context,
                pass -> ClusterSpec.isPaused(pass.cluster) ? reconcilePaused(pass) : reconcileActive(pass));
        return StatusPatch.finish(result, context);
    }

    private UpdateControl<RedisCluster> reconcileActive(Reconciliation pass) {
        QuietChecks.Check check = quiet.check(pass);
        if (check.result().isPresent()) {
            return check.result().get();
        }
        return resolve.then(pass, resolved -> {
            Observed observed = observe.run(pass, resolved, check.answers());
            List<Step> relabeled = observe.followPrimary(pass, observed);
            Applied applied = apply.run(pass, resolved, observed);
            Planned planned = plan.run(pass, resolved, applied);
            Executed executed = execute.run(pass, resolved, applied, planned, relabeled);
            UpdateControl<RedisCluster> result = report.run(pass, applied, executed);
            if (result.isNoUpdate()) {
                quiet.rememberIfIdle(pass, check, resolved, applied.observed(), executed);
            }
            return result;
        });
    }

    /** Reports the state and the plan, and executes none of it. */
    private UpdateControl<RedisCluster> reconcilePaused(Reconciliation pass) {
        observe.stopFollowing(pass.cluster);
        return resolve.then(pass, resolved -> {
            Observed observed = observe.run(pass, resolved, Optional.empty());
            observe.reportOutage(pass, observed);
            Applied applied = apply.skip(pass, observed);
            Planned planned = plan.run(pass, resolved, applied);
            return report.run(pass, applied, execute.skip(pass, resolved, applied, planned));
        });
    }

    @Override
    public void warmUp(RedisCluster cluster, Context<RedisCluster> context) {
        observe.warmUp(cluster, context);
    }

    @Override
    public void reportUnobserved(RedisCluster cluster, Context<RedisCluster> context) {
        observe.reportUnobserved(cluster, context);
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
