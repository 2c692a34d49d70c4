package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.OwnerReferences;
import io.redtier.operator.rediscluster.metadata.AddedMetadata;
import java.util.List;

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

    /** Returns the metadata with an owner reference, for objects that no workflow applies. */
    public static ObjectMeta withOwner(RedisCluster cluster, String name, String component) {
        ObjectMeta metadata = of(cluster, name, component);
        metadata.setOwnerReferences(List.of(OwnerReferences.to(cluster)));
        return metadata;
    }
}
