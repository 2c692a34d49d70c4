package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.redtier.crds.rediscluster.PersistenceSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.metadata.AddedMetadata;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.DataVolumes;
import io.redtier.operator.rediscluster.persistence.SetReplacement;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** PersistentVolumeClaim templates of the data pods. Stateless. */
final class DataClaims {

    private DataClaims() {}

    static List<PersistentVolumeClaim> templates(RedisCluster cluster) {
        if (!ClusterSpec.isPersistent(cluster)) {
            return List.of();
        }
        PersistenceSpec persistence = cluster.getSpec().getPersistence();
        return List.of(new PersistentVolumeClaimBuilder()
                .withApiVersion("v1")
                .withKind("PersistentVolumeClaim")
                .withMetadata(AddedMetadata.ofKept(cluster)
                        .addTo(new ObjectMetaBuilder()
                                .withName(ClusterNames.DATA_VOLUME)
                                .withLabels(Labels.ofKept(cluster.getMetadata().getName(), Labels.REDIS))
                                .build()))
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withStorageClassName(persistence.getStorageClassName())
                .withNewResources()
                .withRequests(Map.of("storage", persistence.getSize()))
                .endResources()
                .endSpec()
                .build());
    }

    /**
     * Returns {@code desired} with the claim templates that it can have. Those of an existing StatefulSet are immutable, so
     * its claims are changed one by one. A pod template that is kept or rolled back may have no volume, and gets no claims.
     *
     * @param correctsClass whether another StorageClass is worth a {@link SetReplacement}
     */
    static StatefulSet keep(StatefulSet desired, Stream<StatefulSet> present, boolean correctsClass) {
        if (DataVolumes.isMissingIn(desired.getSpec().getTemplate().getSpec())) {
            desired.getSpec().setVolumeClaimTemplates(List.of());
        }
        present.filter(set ->
                        set.getMetadata().getName().equals(desired.getMetadata().getName()))
                .flatMap(set -> set.getSpec().getVolumeClaimTemplates().stream())
                .findFirst()
                .ifPresent(before -> desired.getSpec().getVolumeClaimTemplates().forEach(claim -> {
                    claim.getMetadata().setLabels(before.getMetadata().getLabels());
                    claim.getMetadata().setAnnotations(before.getMetadata().getAnnotations());
                    if (!correctsClass) {
                        claim.getSpec().setStorageClassName(before.getSpec().getStorageClassName());
                    }
                    claim.getSpec()
                            .getResources()
                            .setRequests(before.getSpec().getResources().getRequests());
                }));
        return desired;
    }
}
