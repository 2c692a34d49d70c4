package io.redtier.operator.backup;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.crds.rediscluster.RedisCluster;
import java.time.Instant;
import java.util.Optional;

/** Deletes the Job of a backup whose last attempt has failed and whose RedisCluster has changed since. Stateless. */
final class OutdatedJobs {

    private OutdatedJobs() {}

    /**
     * Deletes {@code job} if a new one would do better. No Job is replaced after the backup window, which limits the attempts.
     *
     * @return why the Job was deleted; empty if it stays
     */
    static Optional<String> delete(RedisBackup backup, Job job, PodWords pods, KubernetesClient client, Instant now) {
        if (!pods.hasFailed(BackupJob.CONTAINER)) {
            return Optional.empty();
        }
        Optional<String> change = Optional.ofNullable(client.resources(RedisCluster.class)
                        .inNamespace(backup.getMetadata().getNamespace())
                        .withName(backup.getSpec().getClusterRef().getName())
                        .get())
                .filter(cluster -> Retention.created(backup)
                        .plus(BackupPlan.limit(cluster))
                        .isAfter(now))
                .flatMap(cluster -> JobAssumptions.of(job).flatMap(assumed -> assumed.change(cluster)));
        if (change.isPresent()) {
            client.resource(job)
                    .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                    .delete();
        }
        return change;
    }
}
