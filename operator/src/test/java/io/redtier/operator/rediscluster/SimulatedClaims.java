package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.RetainedVolumes;
import io.redtier.operator.rediscluster.model.RetainedVolumes.VolumeNote;
import io.redtier.operator.rediscluster.storage.VolumeAnnotations;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The claims of the data pods, which outlive the RedisCluster, and what is written down at them. Not immutable. */
final class SimulatedClaims {

    private final TreeMap<Integer, PersistentVolumeClaim> claims = new TreeMap<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    RetainedVolumes kept(RedisCluster cluster) {
        return RetainedVolumes.of(cluster, claims.values());
    }

    /** A person deletes them. */
    void delete() {
        claims.clear();
    }

    /** What Kubernetes and the operator do about them at each look. */
    void follow(RedisCluster cluster, int replicas, Set<String> ready, Set<String> primaries) {
        if (!ClusterSpec.isPersistent(cluster)) {
            return;
        }
        now = now.plusSeconds(1);
        for (int i = 0; i < replicas; i++) {
            claims.computeIfAbsent(i, ordinal -> claim(ClusterNames.claim(cluster, String.valueOf(ordinal))));
        }
        kept(cluster).all().forEach(volume -> {
            Object notes = VolumeAnnotations.change(cluster, volume, replicas, ready, primaries, now)
                    .get("annotations");
            if (notes instanceof Map<?, ?> written) {
                volume.claim().getMetadata().getAnnotations().put(VolumeNote.ANNOTATION, (String)
                        written.get(VolumeNote.ANNOTATION));
            }
        });
    }

    private static PersistentVolumeClaim claim(String name) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName(name)
                .withAnnotations(new TreeMap<>())
                .endMetadata()
                .withNewSpec()
                .withVolumeName("volume-of-" + name)
                .endSpec()
                .build();
    }
}
