package io.redtier.operator.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.backups.SourceSpec;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.crds.rediscluster.RedisCluster;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jboss.logging.Logger;

/** Writes the {@link SourceSpec} of a RedisBackup. */
final class SourceSpecRecord {
    private static final Logger LOG = Logger.getLogger(SourceSpecRecord.class);

    /** Half of what Kubernetes allows for all annotations, which leaves room for the {@link BackupRecord}. */
    private static final int MAX_BYTES = 128 * 1024;

    private SourceSpecRecord() {}

    /** Records the settings of {@code cluster}. A failure does not stop the backup. */
    static void write(KubernetesClient client, RedisBackup backup, RedisCluster cluster) {
        String spec = SourceSpec.of(client.getKubernetesSerialization().convertValue(cluster, JsonNode.class))
                .toString();
        if (spec.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            warn(backup, "the spec is larger than " + MAX_BYTES + " bytes");
            return;
        }
        Map<String, Object> metadata =
                Map.of("uid", backup.getMetadata().getUid(), "annotations", Map.of(SourceSpec.ANNOTATION, spec));
        try {
            client.resource(backup)
                    .patch(PatchContext.of(PatchType.JSON_MERGE), Serialization.asJson(Map.of("metadata", metadata)));
        } catch (KubernetesClientException e) {
            warn(backup, e.getMessage());
        }
    }

    private static void warn(RedisBackup backup, String cause) {
        LOG.warnf(
                "RedisBackup %s/%s does not record the settings of its RedisCluster: %s",
                backup.getMetadata().getNamespace(), backup.getMetadata().getName(), cause);
    }
}
