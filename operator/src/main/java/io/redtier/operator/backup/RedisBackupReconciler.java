package io.redtier.operator.backup;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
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
import io.redtier.crds.backup.BackupPhase;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.crds.backup.RedisBackupStatus;
import io.redtier.crds.conditions.BackupConditions.Verified;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.BackupSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.admission.FailedCreates;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.apiclient.ResolvingEventSource;
import io.redtier.operator.backup.BackupJob.Order;
import io.redtier.operator.backup.BackupPlan.Obstacle;
import io.redtier.operator.image.ImageSettings;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.EventRecorder;
import io.redtier.operator.status.ReconcileFailures;
import io.redtier.operator.status.ServerRefusal;
import io.redtier.operator.status.StatusPatch;
import io.redtier.operator.threads.ControllerShare;
import io.redtier.operator.threads.NamespaceShares;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Reconciles a RedisBackup: has a Job make it, and reports how far that is. */
@ControllerConfiguration(
        name = "redisbackup",
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 30, timeUnit = TimeUnit.SECONDS))
public class RedisBackupReconciler implements Reconciler<RedisBackup> {

    private static final Duration LOOK_EVERY = Duration.ofSeconds(5);

    /** On a Job: the status with which it begins, since that may be written only after it. */
    private static final String BEGINNING = "redtier.io/status";

    private final KubernetesClient client;
    private final ImageSettings settings;
    private final ProgressQuery query;
    private final EventRecorder events;
    private final Clock clock;
    private final ControllerShare<RedisBackup> share;

    public RedisBackupReconciler(
            KubernetesClient client,
            ImageSettings settings,
            ProgressQuery query,
            EventRecorder events,
            Clock clock,
            NamespaceShares shares) {
        this.client = client;
        this.settings = settings;
        this.query = query;
        this.events = events;
        this.clock = clock;
        this.share = shares.of(RedisBackup.class);
    }

    @Override
    public List<EventSource<?, RedisBackup>> prepareEventSources(EventSourceContext<RedisBackup> context) {
        return List.of(
                new ResolvingEventSource<>(
                        InformerEventSourceConfiguration.from(Job.class, RedisBackup.class)
                                .withName("jobs")
                                .withLabelSelector(BackupJob.LABEL)
                                .withSecondaryToPrimaryMapper(Mappers.fromOwnerReferences(RedisBackup.class, false))
                                .build(),
                        context),
                share);
    }

    @Override
    public UpdateControl<RedisBackup> reconcile(RedisBackup backup, Context<RedisBackup> context) {
        UpdateControl<RedisBackup> result = share.run(
                backup,
                context,
                () -> ReconcileFailures.isReadable(backup, context, events)
                        ? reconcileNow(backup, context)
                        : UpdateControl.noUpdate());
        return StatusPatch.finish(result, context);
    }

    @Override
    public ErrorStatusUpdateControl<RedisBackup> updateErrorStatus(
            RedisBackup backup, Context<RedisBackup> context, Exception e) {
        return ReconcileFailures.report(backup, context, e, events);
    }

    private UpdateControl<RedisBackup> reconcileNow(RedisBackup backup, Context<RedisBackup> context) {
        Optional<BackupRecord> original = BackupRecord.ofOriginal(backup);
        if (original.isEmpty()) {
            record(backup);
        }
        if (isOver(backup.getStatus())) {
            // Its status says all; the pods of one that has failed may say more, and those that wait in vain are ended.
            context.getSecondaryResource(Job.class)
                    .filter(job -> backup.getStatus().getPhase() == BackupPhase.Succeeded || isActive(job))
                    .ifPresent(job -> client.resource(job)
                            .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                            .delete());
            return UpdateControl.noUpdate();
        }
        RedisBackupStatus status = original.map(record -> restored(backup, record))
                .or(() -> context.getSecondaryResource(Job.class)
                        .map(job -> job.hasOwnerReferenceFor(backup) ? follow(backup, job) : awaitRemoval(backup, job)))
                .orElseGet(() -> begin(backup));
        if (isOver(status) && original.isEmpty()) {
            report(backup, status);
        }
        if (status.equals(backup.getStatus())) {
            return UpdateControl.<RedisBackup>noUpdate().rescheduleAfter(LOOK_EVERY);
        }
        return UpdateControl.patchStatus(StatusPatch.of(backup, new RedisBackup(), status))
                .rescheduleAfter(LOOK_EVERY);
    }

    /** Stores the record once the backup has started, and again when it is over. */
    private void record(RedisBackup backup) {
        Optional.ofNullable(backup.getStatus())
                .filter(status -> isOver(status) || status.getStartedAt() != null)
                .flatMap(status ->
                        BackupRecord.of(backup, isOver(status) ? status : null).patch(backup))
                .ifPresent(patch -> client.resource(backup).patch(PatchContext.of(PatchType.JSON_MERGE), patch));
    }

    private RedisBackupStatus restored(RedisBackup backup, BackupRecord original) {
        return isOver(original.result())
                ? original.result()
                : with(
                        null,
                        backup,
                        BackupPhase.Failed,
                        Verified.RESULT_UNKNOWN.with(
                                "this RedisBackup was restored without a result, and does not run again; create a new RedisBackup"));
    }

    /** The SDK finds Jobs by their owner's name, so it also finds that of a deleted backup. */
    private RedisBackupStatus awaitRemoval(RedisBackup backup, Job job) {
        return with(
                backup.getStatus(),
                backup,
                BackupPhase.Pending,
                Verified.JOB_REFUSED.with("the Job " + job.getMetadata().getName()
                        + " belongs to a deleted RedisBackup of the same name; waiting until Kubernetes removes it"));
    }

    private static boolean isActive(Job job) {
        return job.getStatus() != null
                && Optional.ofNullable(job.getStatus().getActive()).orElse(0) > 0;
    }

    private static boolean isOver(RedisBackupStatus status) {
        return status != null
                && (status.getPhase() == BackupPhase.Succeeded || status.getPhase() == BackupPhase.Failed);
    }

    private RedisBackupStatus begin(RedisBackup backup) {
        String namespace = backup.getMetadata().getNamespace();
        String name = backup.getSpec().getClusterRef().getName();
        RedisCluster cluster = client.resources(RedisCluster.class)
                .inNamespace(namespace)
                .withName(name)
                .get();
        try {
            if (cluster == null) {
                throw new Obstacle(
                        Verified.CLUSTER_NOT_FOUND, "there is no RedisCluster " + name + " in namespace " + namespace);
            }
            StatefulSet redis = client.apps()
                    .statefulSets()
                    .inNamespace(namespace)
                    .withName(ClusterNames.primary(cluster))
                    .get();
            if (redis == null) {
                throw new Obstacle(Verified.NOT_READY, "the RedisCluster has no nodes yet");
            }
            return begin(backup, cluster, redis);
        } catch (Obstacle e) {
            Duration limit = BackupPlan.limit(cluster);
            boolean late = Retention.created(backup).plus(limit).isBefore(clock.instant());
            return with(
                    backup.getStatus(),
                    backup,
                    late ? BackupPhase.Failed : BackupPhase.Pending,
                    e.reason()
                            .with(e.getMessage() + (late ? ". Gave up after " + limit.toMinutes() + " minutes" : "")));
        }
    }

    private RedisBackupStatus begin(RedisBackup backup, RedisCluster cluster, StatefulSet redis) throws Obstacle {
        Order order = BackupPlan.order(
                backup,
                cluster,
                BackupAccess.objects(backup.getMetadata().getNamespace(), client),
                expired(backup, cluster));
        String sources = String.join(
                ", ", order.sources().stream().map(BackupJob.Source::pod).toList());
        RedisBackupStatus status = with(
                backup.getStatus(),
                backup,
                BackupPhase.Running,
                Verified.RUNNING.with("storing snapshots of " + sources));
        status.setStartedAt(clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
        status.setMode(cluster.getSpec().getMode());
        status.setShards(order.sources().size());
        status.setDestination(order.destination());
        status.setPath(order.path());
        SourceSpecRecord.write(client, backup, cluster);
        try {
            client.resource(new JobBuilder(BackupJob.desired(
                                    backup,
                                    cluster,
                                    redis,
                                    order,
                                    settings,
                                    NamespaceLimits.read(
                                            client, backup.getMetadata().getNamespace())))
                            .editMetadata()
                            .addToAnnotations(BEGINNING, Serialization.asJson(status))
                            .addToAnnotations(
                                    JobAssumptions.ANNOTATION, Serialization.asJson(JobAssumptions.of(order, cluster)))
                            .endMetadata()
                            .build())
                    .serverSideApply();
        } catch (KubernetesClientException e) {
            throw new Obstacle(Verified.JOB_REFUSED, "the backup Job cannot be created: " + ServerRefusal.advice(e));
        }
        return status;
    }

    /** Folders of those that go when this one is good. */
    private List<String> expired(RedisBackup backup, RedisCluster cluster) {
        BackupSpec spec = cluster.getSpec().getBackup();
        if (!Schedules.isScheduled(backup) || spec == null) {
            return List.of();
        }
        // Its pod has no access to places where earlier ones may be.
        List<RedisBackup> here = others(backup).stream()
                .filter(other -> other.getStatus() != null
                        && Retention.isSamePlace(
                                spec.getDestination(), other.getStatus().getDestination()))
                .filter(BackupPlan::ownsFiles)
                .toList();
        return Retention.expired(here, spec.getRetention(), clock.instant()).stream()
                .map(old -> old.getStatus().getPath())
                .toList();
    }

    private List<RedisBackup> others(RedisBackup backup) {
        return client
                .resources(RedisBackup.class)
                .inNamespace(backup.getMetadata().getNamespace())
                .list()
                .getItems()
                .stream()
                .filter(other ->
                        other.getSpec().getClusterRef().equals(backup.getSpec().getClusterRef()))
                .toList();
    }

    private RedisBackupStatus follow(RedisBackup backup, Job job) {
        RedisBackupStatus before = backup.getStatus() != null
                        && backup.getStatus().getStartedAt() != null
                ? backup.getStatus()
                : Serialization.unmarshal(job.getMetadata().getAnnotations().get(BEGINNING), RedisBackupStatus.class);
        PodWords pods = new PodWords(client.pods()
                .inNamespace(backup.getMetadata().getNamespace())
                .withLabelSelector(job.getSpec().getSelector())
                .list()
                .getItems());
        Optional<BackupSummary> summary = pods.last(BackupJob.CONTAINER).flatMap(BackupSummary::parse);
        if (summary.isPresent()) {
            deleteReplaced(backup, summary.get().deleted());
            return succeeded(before, backup, summary.get());
        }
        Optional<String> change = OutdatedJobs.delete(backup, job, pods, client, clock.instant());
        if (change.isPresent()) {
            return with(
                    null,
                    backup,
                    BackupPhase.Pending,
                    Verified.REPLANNING.with("the backup starts again because " + change.get()));
        }
        JobProgress progress = JobProgress.of(
                job,
                pods,
                pods.latest()
                        .flatMap(pod ->
                                query.ask(pod, backup.getSpec().getClusterRef().getName())));
        if (!isActive(job)
                && (progress.phase() != BackupPhase.Failed || pods.latest().isEmpty())) {
            progress = FailedCreates.of(client, job, "").map(progress::rejected).orElse(progress);
        }
        RedisBackupStatus status = with(before, backup, progress.phase(), progress.condition());
        progress.detail().ifPresent(status::setProgress);
        return status;
    }

    private RedisBackupStatus succeeded(RedisBackupStatus before, RedisBackup backup, BackupSummary summary) {
        RedisBackupStatus status = with(
                before,
                backup,
                BackupPhase.Succeeded,
                Verified.LOADED.with("the backup was verified by a test restore: " + summary.keys() + " keys"));
        status.setKeys(summary.keys());
        status.setSize(BackupSummary.size(summary.storedBytes()));
        status.setReadableBy(summary.readableBy());
        return status;
    }

    private void deleteReplaced(RedisBackup backup, List<String> deleted) {
        List<RedisBackup> others = others(backup);
        Stream.concat(
                        others.stream()
                                .filter(other -> other.getStatus() != null
                                        && deleted.contains(other.getStatus().getPath())),
                        Retention.outdatedFailures(others).stream())
                .forEach(other -> client.resource(other).delete());
    }

    private RedisBackupStatus with(
            RedisBackupStatus before, RedisBackup backup, BackupPhase phase, StatusCondition condition) {
        Instant now = clock.instant();
        RedisBackupStatus status = before == null ? new RedisBackupStatus() : Serialization.clone(before);
        status.setPhase(phase);
        status.setProgress(null);
        if (isOver(status)) {
            status.setCompletedAt(now.truncatedTo(ChronoUnit.SECONDS).toString());
        }
        status.setConditions(Conditions.merge(
                status.getConditions(),
                BackupProgress.conditions(phase, condition),
                backup.getMetadata().getGeneration(),
                now));
        return status;
    }

    private void report(RedisBackup backup, RedisBackupStatus status) {
        Condition verified = status.getConditions().get(0);
        Verified.TYPE
                .reason(verified.getReason())
                .ifPresent(reason -> events.record(backup, reason.asEvent(), verified.getMessage()));
    }
}
