package io.redtier.operator.rediscluster.adoption;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.Passwords;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the fields of the spec that cannot change while pods run with what the pods to be adopted have. Pure. */
final class ImmutableFields {

    private ImmutableFields() {}

    /** Returns the values that the spec needs to match the existing pods, such as {@code spec.mode: Cluster}. */
    static List<String> required(FoundObjects found) {
        Optional<PodTemplateSpec> template = found.redisTemplate();
        if (template.isEmpty() || found.isRunning() || found.hasOwnConfiguration()) {
            return List.of();
        }
        RedisCluster cluster = found.cluster();
        return Stream.of(
                        found.file("start.env")
                                .map(ImmutableFields::mode)
                                .filter(mode -> mode != cluster.getSpec().getMode())
                                .filter(mode -> mode != Mode.Standalone || !ClusterSpec.hasSentinels(cluster))
                                .map(mode -> "spec.mode: " + mode),
                        found.file("redis.conf")
                                .map(ImmutableFields::persistence)
                                .filter(mode -> mode
                                        != cluster.getSpec().getPersistence().getMode())
                                .map(mode -> "spec.persistence.mode: " + mode),
                        found.file("start.env")
                                .map(any -> found.file(ClusterNames.PRIMARY_NAME_FILE)
                                        .orElse(ClusterNames.primary(cluster)))
                                .filter(name -> !name.equals(ClusterNames.monitored(cluster)))
                                .map(name -> "spec.sentinel.primaryName: " + name),
                        template.map(ImmutableFields::restrictsDefaultUser)
                                .filter(restricted -> restricted != ClusterSpec.restrictsDefaultUser(cluster))
                                .map(restricted ->
                                        "spec.auth.defaultUser: " + (restricted ? "Client" : "Administrator")),
                        template.map(ImmutableFields::hasPassword)
                                .filter(enabled -> enabled != ClusterSpec.hasPassword(cluster))
                                .map(enabled -> "spec.auth.enabled: " + enabled))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Mode mode(String environment) {
        if (environment.lines().anyMatch(line -> line.startsWith("SHARDS="))) {
            return Mode.Cluster;
        }
        return environment.lines().anyMatch("SENTINELS=\"\""::equals) ? Mode.Standalone : Mode.Sentinel;
    }

    private static PersistenceMode persistence(String configuration) {
        if (configuration.lines().anyMatch("appendonly yes"::equals)) {
            return PersistenceMode.AppendOnly;
        }
        // The first line is the operator's; spec.config may add another one.
        return configuration
                .lines()
                .filter(line -> line.startsWith("save "))
                .findFirst()
                .filter(line -> !line.equals("save \"\""))
                .map(line -> PersistenceMode.Snapshot)
                .orElse(PersistenceMode.None);
    }

    private static boolean hasPassword(PodTemplateSpec template) {
        return template.getSpec().getVolumes().stream().anyMatch(volume -> "auth".equals(volume.getName()));
    }

    private static boolean restrictsDefaultUser(PodTemplateSpec template) {
        return template.getSpec().getVolumes().stream()
                .filter(volume -> "auth".equals(volume.getName()) && volume.getSecret() != null)
                .flatMap(volume -> volume.getSecret().getItems().stream())
                .anyMatch(item -> Passwords.USERNAME_KEY.equals(item.getPath()));
    }
}
