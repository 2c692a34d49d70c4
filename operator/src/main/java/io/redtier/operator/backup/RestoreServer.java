package io.redtier.operator.backup;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.crds.storage.BackupDestination;
import io.redtier.operator.Labels;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.image.ImageSettings;
import io.redtier.operator.rediscluster.metadata.MeshMembership;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.resources.OwnedMetadata;
import java.util.Map;
import java.util.TreeMap;

/** What gives a backup to the data pods of a new RedisCluster, until all have it. Pure. */
public final class RestoreServer {

    /** On its pod: the UID of the RedisCluster. */
    public static final String LABEL = "redtier.io/restore";

    /** The init container whose last words say what the backup holds, or why it can't be read. */
    public static final String INSPECTION = "inspect-backup";

    /** The container that gives it out. */
    public static final String CONTAINER = "restore";

    static final String COMPONENT = "restore";

    private RestoreServer() {}

    /**
     * The Deployment.
     *
     * @param redis the StatefulSet of the data pods
     * @param path the folder of the backup
     * @param rdbBytes size of the largest plain RDB file; 0 for a backup
     */
    public static Deployment deployment(
            RedisCluster cluster,
            StatefulSet redis,
            BackupDestination destination,
            String path,
            long rdbBytes,
            ImageSettings settings,
            NamespaceLimits limits) {
        ResourceRequirements given = cluster.getSpec().getRestoreFrom().getResources();
        BackupContainer tool = new BackupContainer(cluster, redis, destination, settings, limits);
        Map<String, Object> configuration = Map.of("path", path);
        return new DeploymentBuilder()
                .withMetadata(OwnedMetadata.withOwner(cluster, ClusterNames.restore(cluster), COMPONENT))
                .withNewSpec()
                .withReplicas(1)
                .withNewStrategy()
                .withType("Recreate") // a volume may be for one machine at a time
                .endStrategy()
                .withNewSelector()
                .withMatchLabels(selector(cluster))
                .endSelector()
                .withNewTemplate()
                .withMetadata(MeshMembership.podMetadata(labels(cluster), cluster))
                .withSpec(
                        rdbBytes > 0
                                ? RdbRestore.pod(cluster, tool, path, rdbBytes, limits)
                                : tool.pod(
                                        tool.container(INSPECTION, configuration, given),
                                        tool.container(CONTAINER, configuration, given)))
                .endTemplate()
                .endSpec()
                .build();
    }

    /** The Service by which data pods find it. */
    public static Service service(RedisCluster cluster) {
        return new ServiceBuilder()
                .withMetadata(OwnedMetadata.withOwner(cluster, ClusterNames.restore(cluster), COMPONENT))
                .withNewSpec()
                .withSelector(selector(cluster))
                .addNewPort()
                .withName("redis")
                .withPort(RedisPorts.REDIS)
                .withTargetPort(new IntOrString(RedisPorts.REDIS))
                .withProtocol("TCP")
                .endPort()
                .endSpec()
                .build();
    }

    private static Map<String, String> selector(RedisCluster cluster) {
        return Map.of(LABEL, cluster.getMetadata().getUid());
    }

    /** The RedisCluster's network policy is its, too. */
    private static Map<String, String> labels(RedisCluster cluster) {
        Map<String, String> labels =
                new TreeMap<>(Labels.managed(cluster.getMetadata().getName()));
        labels.putAll(selector(cluster));
        labels.put(Labels.CLUSTER, cluster.getMetadata().getName());
        return labels;
    }
}
