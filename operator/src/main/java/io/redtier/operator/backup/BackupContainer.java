package io.redtier.operator.backup;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.storage.BackupDestination;
import io.redtier.crds.storage.S3Destination;
import io.redtier.operator.Labels;
import io.redtier.operator.PodParts;
import io.redtier.operator.admission.Amounts;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.admission.ResourceFit;
import io.redtier.operator.image.ImageSettings;
import io.redtier.operator.image.ProgramConfiguration;
import io.redtier.operator.image.SidecarImage;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.resources.PodSpecs;
import io.redtier.operator.rediscluster.tls.TlsDirectives;
import io.redtier.operator.rediscluster.tls.TlsPods;
import io.redtier.operator.rediscluster.tls.TlsPolicy;
import io.redtier.runtime.contract.AddressRule;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The program of the sidecar's image that stores backups and gives them back, in pods that have the files, the rights and the
 * machines of data pods. Pure.
 */
final class BackupContainer {

    private static final String STORAGE = "backups";
    private static final String STORAGE_PATH = "/backups";
    private static final String AUTHORITY = "storage-ca";
    private static final String AUTHORITY_PATH = "/etc/redtier/storage";
    private static final List<String> CREDENTIALS =
            List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN");

    /** What data pods have and this needs, too. */
    private static final Set<String> FILES = Set.of("auth", TlsPods.VOLUME);

    private static final ResourceRequirements FALLBACK = ResourceFit.fallback("50m", "1", "128Mi", "512Mi");
    private static final long MAX_HEAP_MEBIBYTES = 320;

    private final RedisCluster cluster;
    private final PodSpec dataPod;
    private final BackupDestination destination;
    private final ImageSettings settings;
    private final NamespaceLimits limits;

    /** @param redis the StatefulSet of the data pods */
    BackupContainer(
            RedisCluster cluster,
            StatefulSet redis,
            BackupDestination destination,
            ImageSettings settings,
            NamespaceLimits limits) {
        this.cluster = cluster;
        this.dataPod = redis.getSpec().getTemplate().getSpec();
        this.destination = destination;
        this.settings = settings;
        this.limits = limits.forPod(dataPod);
    }

    /** A pod that has all volumes which its containers name. */
    PodSpec pod(Container before, Container main) {
        Set<String> mounted = Stream.of(before, main)
                .flatMap(container -> container.getVolumeMounts().stream())
                .map(VolumeMount::getName)
                .collect(Collectors.toSet());
        List<Volume> volumes = new ArrayList<>(dataPod.getVolumes());
        if (volumes.stream().noneMatch(volume -> volume.getName().equals(ClusterNames.DATA_VOLUME))) {
            volumes.add(PodSpecs.emptyDir(ClusterNames.DATA_VOLUME));
        }
        volumes.addAll(storageVolumes());
        return new PodSpecBuilder(PodSpecs.pod(cluster))
                .withSecurityContext(dataPod.getSecurityContext())
                .withServiceAccountName(
                        s3().map(S3Destination::getServiceAccountName).orElse(null))
                .withImagePullSecrets(Stream.concat(
                                Stream.ofNullable(dataPod.getImagePullSecrets()).flatMap(List::stream),
                                SidecarImage.pullSecrets(settings).stream())
                        .distinct()
                        .toList())
                .withInitContainers(before)
                .withContainers(main)
                .withVolumes(volumes.stream()
                        .filter(volume -> mounted.contains(volume.getName()))
                        .map(BackupContainer::withOwnData)
                        .toList())
                .build();
    }

    /** Nobody else's data is in the way, and none of it stays. */
    private static Volume withOwnData(Volume volume) {
        return volume.getName().equals(ClusterNames.DATA_VOLUME) ? PodSpecs.emptyDir(volume.getName()) : volume;
    }

    /** The container of Redis as data pods have it. */
    Container redis() {
        return dataPod.getContainers().stream()
                .filter(container -> container.getName().equals(Labels.REDIS))
                .findFirst()
                .orElseThrow();
    }

    /**
     * A container that runs the program.
     *
     * @param command what it is to do
     * @param more what it is told beside where backups are
     * @param given the resources that the spec sets; may be null
     */
    Container container(String command, Map<String, Object> more, ResourceRequirements given) {
        return containerWith(command, more, fit(given == null ? defaults() : given, given, FALLBACK));
    }

    /** Returns the same container with the low default CPU request of {@link BackupPriority}. */
    Container backgroundContainer(String command, Map<String, Object> more, ResourceRequirements given) {
        ResourceRequirements wanted = given == null
                ? BackupPriority.withLowCpuRequest(defaults(), limits)
                : BackupPriority.withDefaultCpuRequest(given, limits);
        return containerWith(command, more, fit(wanted, given, FALLBACK));
    }

    private static ResourceRequirements defaults() {
        return new ResourceRequirementsBuilder(FALLBACK)
                .removeFromLimits(Amounts.CPU)
                .build();
    }

    private Container containerWith(String command, Map<String, Object> more, ResourceRequirements resources) {
        Map<String, Object> configuration = new LinkedHashMap<>();
        configuration.put("destination", storage());
        configuration.putAll(more);
        if (hasTls()) {
            configuration.put("host", ClusterNames.host(cluster, ClusterNames.primary(cluster)));
        }
        List<VolumeMount> mounts = new ArrayList<>(redis().getVolumeMounts().stream()
                .filter(mount -> FILES.contains(mount.getName()))
                .toList());
        storageVolumes()
                .forEach(volume -> mounts.add(PodParts.mount(
                        volume.getName(),
                        volume.getName().equals(STORAGE) ? STORAGE_PATH : AUTHORITY_PATH,
                        volume.getName().equals(STORAGE) ? null : Boolean.TRUE)));
        return SidecarImage.container(command, settings)
                .withCommand(
                        "java",
                        "-Xmx" + heapMebibytes(resources) + "m",
                        "-Xss512k",
                        "-XX:+UseSerialGC",
                        "-jar",
                        "/deployments/sidecar.jar",
                        command)
                .withEnv(environment(command, Serialization.asJson(configuration)))
                .withVolumeMounts(mounts)
                .withResources(resources)
                .build();
    }

    /** Fits the resources of a container of this pod to the namespace; see {@link ResourceFit}. */
    ResourceRequirements fit(ResourceRequirements current, ResourceRequirements given, ResourceRequirements fallback) {
        return new ResourceFit(limits, given, fallback).apply(current);
    }

    /** The JVM needs the remaining three eighths of the limit outside its heap. */
    private static long heapMebibytes(ResourceRequirements resources) {
        return Amounts.limit(resources, Amounts.MEMORY)
                .map(BigDecimal::longValue)
                .map(bytes -> Math.min(MAX_HEAP_MEBIBYTES, (bytes >> 20) * 5 / 8))
                .orElse(MAX_HEAP_MEBIBYTES);
    }

    private boolean hasTls() {
        return ClusterSpec.servesTls(cluster)
                && redis().getVolumeMounts().stream()
                        .anyMatch(mount -> mount.getMountPath().equals(TlsDirectives.DIRECTORY));
    }

    private List<EnvVar> environment(String command, String configuration) {
        Optional<String> encryption = s3().map(S3Destination::getKmsKeyId)
                .filter(key -> command.equals(BackupJob.CONTAINER))
                .map(key -> "s3.kmsKeyId");
        List<EnvVar> all =
                new ArrayList<>(ProgramConfiguration.environment("REDTIER_BACKUP", configuration, encryption));
        all.addAll(TlsPolicy.jvmEnvironment(cluster));
        all.add(new EnvVar("REDTIER_LOG_FORMAT", settings.logFormat().name(), null));
        settings.egress().ifPresent(rule -> all.add(new EnvVar(AddressRule.VARIABLE, rule, null)));
        s3().map(S3Destination::getSecretRef).ifPresent(secret -> {
            all.add(new EnvVar("AWS_EC2_METADATA_DISABLED", "true", null));
            CREDENTIALS.forEach(name ->
                    all.add(PodParts.fromSecret(name, secret.getName(), name, name.equals("AWS_SESSION_TOKEN"))));
        });
        return all;
    }

    private Optional<S3Destination> s3() {
        return Optional.ofNullable(destination.getS3());
    }

    private List<Volume> storageVolumes() {
        if (destination.getPvc() != null) {
            return List.of(new VolumeBuilder()
                    .withName(STORAGE)
                    .withNewPersistentVolumeClaim()
                    .withClaimName(destination.getPvc().getClaimName())
                    .endPersistentVolumeClaim()
                    .build());
        }
        return s3().map(S3Destination::getCaSecretRef).stream()
                .map(secret -> PodParts.secretVolume(AUTHORITY, secret.getName()))
                .toList();
    }

    private Map<String, Object> storage() {
        Map<String, Object> storage = new LinkedHashMap<>();
        if (destination.getPvc() != null) {
            storage.put("folder", STORAGE_PATH);
            return storage;
        }
        S3Destination s3 = destination.getS3();
        storage.put("bucket", s3.getBucket());
        storage.put("prefix", s3.getPrefix());
        storage.put("endpoint", s3.getEndpoint());
        storage.put("region", s3.getRegion());
        storage.put("pathStyle", Optional.ofNullable(s3.getPathStyle()).orElse(s3.getEndpoint() != null));
        if (s3.getKmsKeyId() != null) {
            storage.put("kmsKeyId", s3.getKmsKeyId());
        }
        if (s3.getCaSecretRef() != null) {
            storage.put("authority", AUTHORITY_PATH + "/ca.crt");
        }
        return storage;
    }
}
