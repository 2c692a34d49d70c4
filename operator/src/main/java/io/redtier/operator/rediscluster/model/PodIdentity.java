package io.redtier.operator.rediscluster.model;

import io.redtier.crds.rediscluster.RedisCluster;
import java.util.Map;

/**
 * The IDs by which the pods of a RedisCluster recognize each other and their volumes. Both are the UID of the RedisCluster,
 * unless it has adopted the objects of an earlier one. Immutable.
 *
 * @param templateId the value of {@link #VARIABLE} in pod templates. It never changes, because a change restarts the pods
 * @param id the ID in effect, which scripts read from {@link #FILE}. It is also the replication key without passwords
 */
public record PodIdentity(String templateId, String id) {

    public static final String VARIABLE = "CLUSTER_UID";

    /** The entry of the ConfigMap that {@code identity.sh} reads: the namespace, the ID and the RedisCluster's UID. */
    public static final String FILE = "identity";

    private static final String TEMPLATE_ID = "podTemplateId";
    private static final String ID = "podId";

    /** Returns the identity that this reconciliation has chosen for {@code cluster}. */
    public static PodIdentity of(RedisCluster cluster) {
        Map<String, Object> chosen = cluster.getMetadata().getAdditionalProperties();
        String uid = cluster.getMetadata().getUid();
        return new PodIdentity((String) chosen.getOrDefault(TEMPLATE_ID, uid), (String) chosen.getOrDefault(ID, uid));
    }

    /** Stores this identity in the reconciliation's copy of a RedisCluster, under metadata fields that no user can set. */
    public void applyTo(RedisCluster cluster) {
        cluster.getMetadata().setAdditionalProperty(TEMPLATE_ID, templateId);
        cluster.getMetadata().setAdditionalProperty(ID, id);
    }

    /** Returns the content of {@link #FILE}. */
    public static String file(RedisCluster cluster) {
        return cluster.getMetadata().getNamespace() + " " + of(cluster).id() + " "
                + cluster.getMetadata().getUid() + "\n";
    }
}
