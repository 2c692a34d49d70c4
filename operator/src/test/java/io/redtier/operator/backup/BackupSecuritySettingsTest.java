package io.redtier.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RestoreSpec;
import io.redtier.crds.rediscluster.TlsSpec;
import io.redtier.crds.storage.BackupDestination;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.backup.BackupJob.Order;
import io.redtier.operator.image.ImageSettings;
import io.redtier.operator.policy.Settings;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.resources.NodeConfig;
import io.redtier.operator.rediscluster.resources.RedisStatefulSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Backup and restore pods either apply the KMS key and the TLS settings, or fail. */
class BackupSecuritySettingsTest {

    private static final ImageSettings SETTINGS = Settings.with(Map.of()).injection();

    private final RedisCluster cluster = Specs.encrypted();
    private final BackupDestination bucket =
            Serialization.unmarshal("s3: {bucket: backups, region: eu-west-1}", BackupDestination.class);

    @Test
    void aBackupWithAKmsKeyGivesAnOlderImageOnlyTheRemedy() {
        assertThat(backup().get("REDTIER_BACKUP")).contains("\"bucket\":\"backups\"");

        bucket.getS3().setKmsKeyId("alias/redis");

        assertThat(backup().get("REDTIER_BACKUP")).matches("\"s3.kmsKeyId needs .* 1.0.0 .*\"");
        assertThat(backup().get("REDTIER_BACKUP_V2")).contains("\"kmsKeyId\":\"alias/redis\"");
        assertThat(restore().get("REDTIER_BACKUP")).as("a restore needs no key").contains("\"bucket\":\"backups\"");
    }

    @Test
    void thePortsOfBackupsAndRestoresFollowTheTlsSettings() {
        assertThat(backup()).doesNotContainKey("JAVA_TOOL_OPTIONS");

        cluster.getSpec().setTls(Serialization.unmarshal("minVersion: TLSv1.3", TlsSpec.class));

        assertThat(List.of(backup(), restore())).allSatisfy(environment -> assertThat(environment)
                .containsEntry("JAVA_TOOL_OPTIONS", "-Djdk.tls.server.protocols=TLSv1.3"));
    }

    private Map<String, String> backup() {
        Order order = new Order(bucket, "path", List.of(), List.of(), Duration.ofHours(1));
        return environment(BackupJob.desired(
                        Backups.byHand("one", "2026-01-01T00:00:00Z"),
                        cluster,
                        redis(),
                        order,
                        SETTINGS,
                        NamespaceLimits.NONE)
                .getSpec()
                .getTemplate()
                .getSpec());
    }

    private Map<String, String> restore() {
        cluster.getSpec().setRestoreFrom(new RestoreSpec());
        return environment(RestoreServer.deployment(cluster, redis(), bucket, "path", 0, SETTINGS, NamespaceLimits.NONE)
                .getSpec()
                .getTemplate()
                .getSpec());
    }

    private StatefulSet redis() {
        return RedisStatefulSet.desired(cluster, "redis", 3, NodeConfig.initial(cluster));
    }

    private static Map<String, String> environment(PodSpec pod) {
        Container tool = pod.getContainers().get(0);
        return tool.getEnv().stream().collect(Collectors.toMap(EnvVar::getName, EnvVar::getValue));
    }
}
