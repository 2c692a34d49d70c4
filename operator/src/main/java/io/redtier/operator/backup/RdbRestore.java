package io.redtier.operator.backup;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.redtier.crds.conditions.FeatureConditions.BackupRestored;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.PodParts;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.resources.ConfigurationMap;
import io.redtier.operator.rediscluster.resources.DefaultRequests;
import io.redtier.operator.rediscluster.resources.OwnedMetadata;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The additions to a restore for plain RDB files. When the inspection finds such files instead of a backup, the restore pod gets
 * a Redis container that loads them for a test. Pure.
 */
final class RdbRestore {
    private static final Pattern FOUND = Pattern.compile("^found RDB files of up to (\\d{1,18}) bytes");
    private static final Pattern WITH_REASON = Pattern.compile("(?s)(OtherMode|TooLarge): (.*)");
    private static final Pattern FINGERPRINT = Pattern.compile("^\\{.*\"fingerprint\":\"([0-9a-f-]+)\"");
    private static final String BYTES = "RDB_BYTES";
    private static final String KEY = "fingerprint";

    private RdbRestore() {}

    /**
     * Returns the size of the largest RDB file; 0 unless the restore is from plain RDB files.
     *
     * @param current remembers the size after the pod that reported it is replaced; may be null
     */
    static long largestFile(RedisCluster cluster, Deployment current, PodWords pods) {
        Stream<String> remembered = Stream.ofNullable(current)
                .filter(deployment -> deployment.hasOwnerReferenceFor(cluster))
                .flatMap(deployment -> deployment.getSpec().getTemplate().getSpec().getInitContainers().stream())
                .flatMap(container -> container.getEnv().stream())
                .filter(variable -> variable.getName().equals(BYTES))
                .map(EnvVar::getValue);
        Stream<String> reported = pods.last(RestoreServer.INSPECTION).flatMap(words -> group(FOUND, words)).stream();
        return Stream.concat(remembered, reported)
                .mapToLong(Long::parseLong)
                .max()
                .orElse(0);
    }

    /** Returns the result of the latest inspection, unless it only asks for the Redis container. */
    static Optional<String> inspection(PodWords pods) {
        return pods.last(RestoreServer.INSPECTION)
                .filter(words -> group(FOUND, words).isEmpty());
    }

    /** Returns the condition for a failed inspection that names its reason. */
    static Optional<StatusCondition> failure(String words) {
        Matcher reason = WITH_REASON.matcher(words);
        return reason.matches()
                ? BackupRestored.TYPE.reason(reason.group(1)).map(known -> known.with(reason.group(2)))
                : Optional.empty();
    }

    /** Returns the ConfigMap that keeps a later restore pod from serving other files; empty for a backup with a manifest. */
    static Optional<ConfigMap> accepted(RedisCluster cluster, String summary) {
        return group(FINGERPRINT, summary).map(fingerprint -> new ConfigMapBuilder()
                .withMetadata(OwnedMetadata.withOwner(cluster, configMap(cluster), RestoreServer.COMPONENT))
                .addToData(KEY, fingerprint)
                .build());
    }

    /** Returns the name of that ConfigMap, which no earlier RedisCluster and no user has taken. */
    static String configMap(RedisCluster cluster) {
        return ClusterNames.restore(cluster) + "-"
                + cluster.getMetadata().getUid().split("-", -1)[0];
    }

    private static Optional<String> group(Pattern pattern, String words) {
        Matcher matcher = pattern.matcher(words);
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    /** Returns the restore pod for files of up to {@code bytes}. */
    static PodSpec pod(RedisCluster cluster, BackupContainer tool, String path, long bytes, NamespaceLimits limits) {
        String mode = cluster.getSpec().getMode().name();
        Map<String, Object> configuration = new TreeMap<>(Map.of("path", path, "mode", mode, "rdbBytes", bytes));
        ResourceRequirements given = cluster.getSpec().getRestoreFrom().getResources();
        Container redis = new ContainerBuilder(
                        BackupJob.verify(tool.redis(), 0, resources(cluster, tool, bytes, limits)))
                // Not in the ConfigMap of the Redis pods, which have no use for it. Kubernetes turns $$ into $.
                .withCommand(
                        "/bin/sh", "-c", ConfigurationMap.script("check-rdb.sh").replace("$", "$$"))
                .addToEnv(new EnvVar("MODE", mode, null), new EnvVar(BYTES, String.valueOf(bytes), null))
                .build();
        Container server = sharing(tool.container(RestoreServer.CONTAINER, configuration, given))
                .addNewEnv()
                .withName("REDTIER_FINGERPRINT")
                .withNewValueFrom()
                .withNewConfigMapKeyRef(KEY, configMap(cluster), true)
                .endValueFrom()
                .endEnv()
                .build();
        return new PodSpecBuilder(tool.pod(redis, server))
                .addToInitContainers(sharing(tool.container(RestoreServer.INSPECTION, configuration, given))
                        .build())
                .build();
    }

    private static ContainerBuilder sharing(Container container) {
        return new ContainerBuilder(container).addToVolumeMounts(PodParts.mount("run", "/run/redtier", null));
    }

    /** Returns the resources of a Redis container, with disk space for one file instead of that container's own. */
    private static ResourceRequirements resources(
            RedisCluster cluster, BackupContainer tool, long bytes, NamespaceLimits limits) {
        ResourceRequirements redis = new ResourceRequirementsBuilder(
                        tool.redis().getResources())
                .removeFromRequests(BackupJob.DISK)
                .build();
        return tool.fit(
                BackupJob.withRoomFor(bytes, redis),
                cluster.getSpec().getResources(),
                DefaultRequests.fallback(cluster, limits));
    }
}
