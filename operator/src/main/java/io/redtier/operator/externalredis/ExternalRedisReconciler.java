package io.redtier.operator.externalredis;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.MaxReconciliationInterval;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.Mappers;
import io.redtier.crds.conditions.ConditionCatalog;
import io.redtier.crds.conditions.EventReasons.ClusterEvent;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.externalredis.ExternalRedisStatus;
import io.redtier.crds.usage.ClusterUsageStatus;
import io.redtier.operator.Labels;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.UserSecret;
import io.redtier.operator.apiclient.ResolvingEventSource;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.EventRecorder;
import io.redtier.operator.status.ReconcileFailures;
import io.redtier.operator.status.StatusPatch;
import io.redtier.operator.threads.ControllerShare;
import io.redtier.operator.threads.NamespaceShares;
import io.redtier.operator.usage.LatestUsage;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Reconciles an ExternalRedis: looks at its nodes, makes the users of workloads there, and reports. */
// Also bounds the wait after the last retry, which would be ten hours else.
@ControllerConfiguration(
        name = "externalredis",
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 30, timeUnit = TimeUnit.SECONDS))
public class ExternalRedisReconciler implements Reconciler<ExternalRedis> {

    /** Also how long workloads wait for their users after a node has restarted or come. */
    private static final Duration LOOK_EVERY = Duration.ofSeconds(10);

    private static final Duration RETRY = Duration.ofSeconds(3);

    private final Observation observation;
    private final KubernetesClient client;
    private final EventRecorder events;
    private final LatestUsage usage;
    private final Clock clock;
    private final ControllerShare<ExternalRedis> share;

    public ExternalRedisReconciler(
            Observation observation,
            KubernetesClient client,
            EventRecorder events,
            LatestUsage usage,
            Clock clock,
            NamespaceShares shares) {
        this.observation = observation;
        this.client = client;
        this.events = events;
        this.usage = usage;
        this.clock = clock;
        this.share = shares.of(ExternalRedis.class);
    }

    @Override
    public List<EventSource<?, ExternalRedis>> prepareEventSources(EventSourceContext<ExternalRedis> context) {
        return List.of(
                new ResolvingEventSource<>(
                        InformerEventSourceConfiguration.from(Secret.class, ExternalRedis.class)
                                .withName("users")
                                .withLabelSelector(Labels.COMPONENT + "=" + UserSecret.EXTERNAL_COMPONENT)
                                .withSecondaryToPrimaryMapper(Mappers.fromOwnerReferences(ExternalRedis.class, false))
                                .build(),
                        context),
                new DeletedExternalRedis(client, observation),
                share);
    }

    @Override
    public UpdateControl<ExternalRedis> reconcile(ExternalRedis external, Context<ExternalRedis> context) {
        UpdateControl<ExternalRedis> result = share.run(
                external,
                context,
                () -> ReconcileFailures.isReadable(external, context, events)
                        ? reconcileNow(external, context)
                        : UpdateControl.noUpdate());
        return StatusPatch.finish(result, context);
    }

    @Override
    public ErrorStatusUpdateControl<ExternalRedis> updateErrorStatus(
            ExternalRedis external, Context<ExternalRedis> context, Exception e) {
        return ReconcileFailures.report(external, context, e, events);
    }

    private UpdateControl<ExternalRedis> reconcileNow(ExternalRedis external, Context<ExternalRedis> context) {
        Look look = observation.look(
                external,
                access(client, external),
                users(context.getSecondaryResources(Secret.class)),
                user -> isGone(external, user));
        ExternalRedisStatus status = ExternalStatus.of(external, look, clock.instant());
        ClusterUsageStatus used =
                external.getStatus() == null ? null : external.getStatus().getUsage();
        if (!look.isDenied()) {
            status.setUsage(
                    usage.report(external, Map.of(), used, clock.instant()).status());
        }
        report(external, status, look);
        Duration again = look.obstacle().isPresent() ? RETRY : LOOK_EVERY;
        if (status.equals(external.getStatus())) {
            return UpdateControl.<ExternalRedis>noUpdate().rescheduleAfter(again);
        }
        return UpdateControl.patchStatus(StatusPatch.of(external, new ExternalRedis(), status))
                .rescheduleAfter(again);
    }

    static ExternalAccess access(KubernetesClient client, ExternalRedis external) {
        return ExternalAccess.of(external, name -> client.secrets()
                .inNamespace(external.getMetadata().getNamespace())
                .withName(name)
                .get());
    }

    private void report(ExternalRedis external, ExternalRedisStatus status, Look look) {
        if (!look.changes().isEmpty()) {
            events.record(
                    external,
                    ClusterEvent.USERS_CHANGED,
                    look.changes().stream().distinct().collect(Listing.clauses()));
        }
        List<Condition> before =
                external.getStatus() == null ? null : external.getStatus().getConditions();
        for (Condition condition : Conditions.withNewReason(before, status.getConditions())) {
            ConditionCatalog.EXTERNAL_REDIS
                    .reason(condition.getType(), condition.getReason())
                    .ifPresent(reason -> events.record(external, reason.asEvent(), condition.getMessage()));
        }
    }

    private static List<AclUser> users(Collection<Secret> secrets) {
        return secrets.stream()
                .flatMap(secret -> UserSecret.read(secret).stream())
                .toList();
    }

    /** What is watched may be a moment behind, and a workload that loses its user for that moment is cut off. */
    private boolean isGone(ExternalRedis external, String user) {
        return users(client.secrets()
                        .inNamespace(external.getMetadata().getNamespace())
                        .withLabel(Labels.COMPONENT, UserSecret.EXTERNAL_COMPONENT)
                        .list()
                        .getItems())
                .stream()
                .noneMatch(present -> present.name().equals(user));
    }
}
