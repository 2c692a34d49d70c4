package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.metadata.AddedMetadata;

/** Name, namespace and labels of an object of a RedisCluster. Pure. */
public final class OwnedMetadata {

    private OwnedMetadata() {}

    public static ObjectMeta of(RedisCluster cluster, String name, String component) {
        return AddedMetadata.of(cluster)
                .addTo(new ObjectMetaBuilder()
                        .withName(name)
                        .withNamespace(cluster.getMetadata().getNamespace())
                        .withLabels(Labels.of(cluster.getMetadata().getName(), component))
                        .build());
    }

    /** For objects that no workflow applies, which else adds it. */
    public static OwnerReference owner(RedisCluster cluster) {
        return new OwnerReferenceBuilder()
                .withApiVersion(cluster.getApiVersion())
                .withKind(cluster.getKind())
                .withName(cluster.getMetadata().getName())
                .withUid(cluster.getMetadata().getUid())
                .build();
    }
}
