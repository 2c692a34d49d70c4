package io.redtier.operator.backup;

import static io.redtier.testredis.Waits.eventually;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redtier.crds.backup.BackupPhase;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.crds.backup.RedisBackupStatus;
import io.redtier.devcluster.EmbeddedCluster;
import java.util.List;
import java.util.Optional;

/** Creates backups of the RedisCluster "shop" and their volumes, and reads their status. */
final class BackupClient {
    private final EmbeddedCluster kubernetes;

    BackupClient(EmbeddedCluster kubernetes) {
        this.kubernetes = kubernetes;
    }

    void volume(String namespace) {
        volume(namespace, "backups", "resources: {requests: {storage: 1Gi}}");
    }

    void volume(String namespace, String name, String spec) {
        apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %s, namespace: %s, labels: {redtier.io/use: allowed}}
                spec: {accessModes: [ReadWriteOnce], %s}
                """.formatted(name, namespace, spec));
    }

    void create(String namespace, String name, String volume) {
        apply("""
                apiVersion: redtier.io/v1alpha1
                kind: RedisBackup
                metadata: {name: %s, namespace: %s}
                spec: {clusterRef: {name: shop}, destination: {pvc: {claimName: %s}}}
                """.formatted(name, namespace, volume));
    }

    void apply(String yaml) {
        kubernetes.client().resource(yaml).serverSideApply();
    }

    RedisBackupStatus awaitEnd(String namespace, String name) {
        return eventually("the backup ends")
                .until(
                        () -> status(namespace, name),
                        status ->
                                status.getPhase() == BackupPhase.Succeeded || status.getPhase() == BackupPhase.Failed);
    }

    RedisBackupStatus status(String namespace, String name) {
        return Optional.ofNullable(kubernetes
                        .client()
                        .resources(RedisBackup.class)
                        .inNamespace(namespace)
                        .withName(name)
                        .get()
                        .getStatus())
                .orElseGet(RedisBackupStatus::new);
    }

    List<String> succeeded(String namespace) {
        return kubernetes.client().resources(RedisBackup.class).inNamespace(namespace).list().getItems().stream()
                .filter(backup -> Retention.is(backup, BackupPhase.Succeeded))
                .map(HasMetadata::getMetadata)
                .map(metadata -> metadata.getName())
                .toList();
    }
}
