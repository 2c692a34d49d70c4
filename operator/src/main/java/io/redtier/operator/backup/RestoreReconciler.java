package io.redtier.operator.backup;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.backup.BackupPhase;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.crds.conditions.FeatureConditions.BackupRestored;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RestoreSpec;
import io.redtier.crds.rediscluster.RestoredStatus;
import io.redtier.crds.storage.BackupDestination;
import io.redtier.operator.admission.FailedCreates;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.image.ImageSettings;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.Restoration;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.status.ServerRefusal;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Makes a new RedisCluster from a backup. Its pods wait until the operator has looked at that and found that they can hold it; then
 * each fetches its part before Redis starts. Stateless.
 */
public final class RestoreReconciler {

    private final ImageSettings settings;
    private final Clock clock;

    public RestoreReconciler(ImageSettings settings, Clock clock) {
        this.settings = settings;
        this.clock = clock;
    }

    /**
     * What the status says.
     *
     * @param status null until the backup was looked at
     */
    public record Restored(Optional<StatusCondition> condition, RestoredStatus status) {}

    record Source(BackupDestination destination, String path) {}

    public Restored apply(RedisCluster cluster, ClusterState state, Context<RedisCluster> context) {
        RestoredStatus before = Restoration.status(cluster).orElse(null);
        boolean isDone = before != null && before.getCompletedAt() != null;
        if (isDone) {
            return new Restored(Optional.of(done(before)), withoutReachedShards(before, state));
        }
        KubernetesClient client = context.getClient();
        if (cluster.getSpec().getRestoreFrom() == null) {
            if (before != null) {
                remove(cluster, client);
            }
            return new Restored(Optional.empty(), null);
        }
        if (ClusterSpec.isPaused(cluster)) {
            return new Restored(
                    Optional.of(BackupRestored.PAUSED.with("spec.paused is set; remove it to resume the restore")),
                    before);
        }
        if (Restoration.isUnderWay(cluster)) {
            return withBlocker(restore(cluster, before, context), state);
        }
        if (before == null) {
            return new Restored(
                    Optional.of(BackupRestored.NOT_RESTORED.with(
                            "an older operator version created this RedisCluster without restoring the backup; "
                                    + "delete the RedisCluster and its volumes, and create it again")),
                    null);
        }
        remove(cluster, client);
        RestoredStatus complete = Serialization.clone(before);
        complete.setCompletedAt(clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
        if (ClusterSpec.isSharded(cluster) && !cluster.getSpec().getShards().equals(before.getShards())) {
            complete.setPendingShards(cluster.getSpec().getShards());
        }
        return new Restored(Optional.of(done(complete)), complete);
    }

    private static RestoredStatus withoutReachedShards(RestoredStatus before, ClusterState state) {
        if (before.getPendingShards() == null
                || !state.isHealthy()
                || state.servingShards().size() != before.getPendingShards()) {
            return before;
        }
        RestoredStatus reached = Serialization.clone(before);
        reached.setPendingShards(null);
        return reached;
    }

    /** Replaces a report of progress by what keeps the data pods from starting. */
    private static Restored withBlocker(Restored progress, ClusterState state) {
        if (progress.condition()
                .flatMap(condition -> BackupRestored.TYPE.reason(condition.reason()))
                .flatMap(Reason::event)
                .isPresent()) {
            return progress;
        }
        return state.error()
                .map(BlockingError::message)
                .or(() -> state.rollout().rollingUpdate().troubles().stream().findFirst())
                .map(why -> new Restored(Optional.of(BackupRestored.BLOCKED.with(why)), progress.status()))
                .orElse(progress);
    }

    /** Applies the Deployment that serves the backup; returns why it gets no pod. */
    private Optional<String> deploy(
            RedisCluster cluster, StatefulSet redis, Source source, long rdbBytes, KubernetesClient client) {
        try {
            Deployment store = client.resource(RestoreServer.deployment(
                            cluster,
                            redis,
                            source.destination(),
                            source.path(),
                            rdbBytes,
                            settings,
                            NamespaceLimits.read(client, cluster.getMetadata().getNamespace())))
                    .forceConflicts()
                    .serverSideApply();
            return FailedCreates.of(store);
        } catch (KubernetesClientException e) {
            if (!ServerRefusal.is(e)) {
                throw e;
            }
            return Optional.of(ServerRefusal.advice(e));
        }
    }

    private Restored restore(RedisCluster cluster, RestoredStatus before, Context<RedisCluster> context) {
        KubernetesClient client = context.getClient();
        Source source;
        try {
            source = source(cluster, client);
        } catch (IllegalStateException e) {
            return new Restored(Optional.of(BackupRestored.BACKUP_UNUSABLE.with(e.getMessage())), before);
        }
        Optional<StatefulSet> redis =
                ClusterPods.owned(cluster, context.getSecondaryResources(StatefulSet.class)).stream()
                        .filter(set -> set.getMetadata().getName().equals(ClusterNames.primary(cluster)))
                        .findFirst();
        if (redis.isEmpty()) {
            return new Restored(
                    Optional.of(BackupRestored.WAITING.with("waiting for the Redis pods to be created")), before);
        }
        PodWords pods = new PodWords(client.pods()
                .inNamespace(cluster.getMetadata().getNamespace())
                .withLabel(RestoreServer.LABEL, cluster.getMetadata().getUid())
                .list()
                .getItems());
        long rdbBytes =
                RdbRestore.largestFile(cluster, deployment(cluster, client).get(), pods);
        Optional<String> rejected = deploy(cluster, redis.get(), source, rdbBytes, client);
        if (rejected.isPresent()) {
            return new Restored(
                    Optional.of(BackupRestored.BLOCKED.with(
                            "the pod that reads the backup cannot be created: " + rejected.get())),
                    before);
        }
        if (before == null) {
            Restored inspected = RestoreInspection.inspect(cluster, source, pods, rdbBytes > 0);
            if (inspected.status() != null) {
                RdbRestore.inspection(pods)
                        .flatMap(summary -> RdbRestore.accepted(cluster, summary))
                        .ifPresent(
                                files -> client.resource(files).forceConflicts().serverSideApply());
            }
            return inspected;
        }
        client.resource(RestoreServer.service(cluster)).forceConflicts().serverSideApply();
        Optional<String> failure = pods.last(RestoreServer.CONTAINER)
                .or(() -> RdbRestore.inspection(pods)
                        .filter(words ->
                                rdbBytes > 0 && BackupSummary.parse(words).isEmpty()))
                .or(pods::obstacle);
        return new Restored(
                Optional.of(failure.map(why ->
                                BackupRestored.BACKUP_UNREADABLE.with(why + ". The operator retries automatically"))
                        .orElseGet(() -> BackupRestored.LOADING.with(
                                "the pods are loading " + before.getKeys() + " keys from " + before.getPath()))),
                before);
    }

    /** @throws IllegalStateException with what is wrong, and what to do */
    private static Source source(RedisCluster cluster, KubernetesClient client) {
        RestoreSpec from = cluster.getSpec().getRestoreFrom();
        String namespace = cluster.getMetadata().getNamespace();
        Source source;
        if (from.getBackup() == null) {
            source = new Source(from.getDestination(), from.getPath());
        } else {
            RedisBackup backup = client.resources(RedisBackup.class)
                    .inNamespace(namespace)
                    .withName(from.getBackup())
                    .get();
            if (backup == null) {
                throw new IllegalStateException("spec.restoreFrom.backup: there is no RedisBackup " + from.getBackup()
                        + " in namespace " + namespace + "; see: kubectl get rbak -n " + namespace);
            }
            if (backup.getStatus() == null || backup.getStatus().getPhase() != BackupPhase.Succeeded) {
                throw new IllegalStateException("spec.restoreFrom.backup: the RedisBackup " + from.getBackup()
                        + " has not succeeded, so there is nothing to restore; choose "
                        + "another backup: kubectl get rbak -n "
                        + namespace);
            }
            source = new Source(
                    backup.getStatus().getDestination(), backup.getStatus().getPath());
        }
        BackupAccess.check(source.destination(), namespace, client);
        return source;
    }

    private static Resource<Deployment> deployment(RedisCluster cluster, KubernetesClient client) {
        return client.apps()
                .deployments()
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName(ClusterNames.restore(cluster));
    }

    private static void remove(RedisCluster cluster, KubernetesClient client) {
        String namespace = cluster.getMetadata().getNamespace();
        deployment(cluster, client).delete();
        client.configMaps()
                .inNamespace(namespace)
                .withName(RdbRestore.configMap(cluster))
                .delete();
        client.services()
                .inNamespace(namespace)
                .withName(ClusterNames.restore(cluster))
                .delete();
    }

    private static StatusCondition done(RestoredStatus restored) {
        if (restored.getPath() == null) {
            return BackupRestored.RESTORED.with("the backup was restored before this RedisCluster was re-created");
        }
        return BackupRestored.RESTORED.with(
                Boolean.TRUE.equals(restored.getExceedsMemory())
                        ? "the backup " + restored.getPath() + " was loaded, but its " + restored.getKeys()
                                + " keys exceed spec.memory, so Redis evicts some of them"
                        : "restored " + restored.getKeys() + " keys from " + restored.getPath());
    }
}
