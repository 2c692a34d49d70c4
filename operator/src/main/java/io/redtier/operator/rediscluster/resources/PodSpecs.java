package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.ConfigMapVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.SecretVolumeSource;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SchedulingSpec;
import io.redtier.operator.Labels;
import io.redtier.operator.PodParts;
import io.redtier.operator.rediscluster.config.AcceptedConfig;
import io.redtier.operator.rediscluster.config.ConfigFile;
import io.redtier.operator.rediscluster.config.ModuleList;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.Passwords;
import io.redtier.operator.rediscluster.model.PodIdentity;
import io.redtier.operator.rediscluster.rollout.ResourceChange;
import io.redtier.operator.rediscluster.tls.TlsDirectives;
import io.redtier.operator.rediscluster.tls.TlsPods;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The parts of pod specs that data pods and sentinel pods have in common. Their processes have a common name space, so
 * that not Redis has to collect the dead ones that probes leave behind: {@code timeout} of Alpine's images does, and
 * Redis does not while it is not saving. Pure.
 */
public final class PodSpecs {

    /** Redis says in its log why it does not start. */
    public static final String LAST_WORDS = "FallbackToLogsOnError";

    private static final String CONFIG_PATH = "/etc/redtier/config";
    public static final String AUTH_PATH = "/etc/redtier/auth";
    private static final String USERS_PATH = "/etc/redtier/users";
    private static final String RUN_PATH = "/run/redtier";

    /** The user {@code redis} of the official images. */
    private static final long USER = 999;

    private static final int OWNER_AND_GROUP_READ = 0440;
    private static final int ALL_READ = 0444;

    private PodSpecs() {}

    public static List<String> script(String name) {
        return List.of("/bin/sh", CONFIG_PATH + "/" + name);
    }

    static List<EnvVar> environment(RedisCluster cluster) {
        return List.of(
                PodParts.fromField("POD_IP", "status.podIP"),
                PodParts.fromField("POD_UID", "metadata.uid"),
                value("CLUSTER_NAME", cluster.getMetadata().getName()),
                value(PodIdentity.VARIABLE, PodIdentity.of(cluster).templateId()));
    }

    /**
     * What only data pods are told: the directives that a running Redis can't change, and the memory it may have, also
     * while no percentage of it is asked for: that may change without a restart.
     */
    static List<EnvVar> startEnvironment(RedisCluster cluster, AcceptedConfig config) {
        List<EnvVar> all = new ArrayList<>();
        if (!config.atStart().isEmpty()) {
            // Kubernetes would put a variable in place of $(NAME).
            String lines = ConfigFile.lines(config.atStart()).replace("$(", "$$(");
            all.add(value("REDIS_DIRECTIVES", lines));
        }
        ModuleList.of(cluster).ifPresent(modules -> all.add(value(ModuleList.VARIABLE, modules)));
        if (ClusterSpec.hasLimit(cluster, "memory")) {
            all.add(new EnvVarBuilder()
                    .withName(ResourceChange.LIMIT_VARIABLE)
                    .withNewValueFrom()
                    .withNewResourceFieldRef()
                    .withContainerName(Labels.REDIS)
                    .withResource("limits.memory")
                    // What the API server makes of none; else the object would never be as it is wanted.
                    .withDivisor(new Quantity("0"))
                    .endResourceFieldRef()
                    .endValueFrom()
                    .build());
        }
        return all;
    }

    public static EnvVar value(String name, String value) {
        return new EnvVarBuilder().withName(name).withValue(value).build();
    }

    /** @param certificate name of the Secret with the certificate of these pods; empty when they need none */
    static List<VolumeMount> mounts(RedisCluster cluster, Optional<String> certificate) {
        List<VolumeMount> mounts = new ArrayList<>();
        mounts.add(PodParts.mount("config", CONFIG_PATH, true));
        certificate.ifPresent(name -> mounts.add(PodParts.mount(TlsPods.VOLUME, TlsDirectives.DIRECTORY, true)));
        if (ClusterSpec.hasPassword(cluster)) {
            mounts.add(PodParts.mount("auth", AUTH_PATH, true));
            mounts.add(PodParts.mount("users", USERS_PATH, true));
        }
        mounts.add(PodParts.mount("run", RUN_PATH, null));
        return mounts;
    }

    /**
     * @param users the entries of the users' Secret that these pods get to see
     * @param certificate as above
     */
    static List<Volume> volumes(RedisCluster cluster, List<String> users, Optional<String> certificate) {
        List<Volume> volumes = new ArrayList<>();
        volumes.add(new VolumeBuilder()
                .withName("config")
                .withConfigMap(new ConfigMapVolumeSourceBuilder()
                        .withName(ClusterNames.configMap(cluster))
                        .withDefaultMode(ALL_READ)
                        .build())
                .build());
        if (ClusterSpec.hasPassword(cluster)) {
            KeyToPath password = new KeyToPath(ClusterSpec.passwordKey(cluster), null, ClusterNames.PASSWORD_KEY);
            List<KeyToPath> entries =
                    users.stream().map(key -> new KeyToPath(key, null, key)).toList();
            List<KeyToPath> administrator = ClusterSpec.restrictsDefaultUser(cluster)
                    ? List.of(password, new KeyToPath(Passwords.USERNAME_KEY, null, Passwords.USERNAME_KEY))
                    : List.of(password);
            volumes.add(secret("auth", ClusterSpec.passwordSecret(cluster), administrator));
            volumes.add(secret("users", ClusterNames.usersSecret(cluster), entries));
        }
        certificate.ifPresent(name -> volumes.add(secret(TlsPods.VOLUME, name, List.of())));
        volumes.add(emptyDir("run"));
        return volumes;
    }

    private static Volume secret(String volume, String secret, List<KeyToPath> items) {
        return new VolumeBuilder()
                .withName(volume)
                .withSecret(new SecretVolumeSource(OWNER_AND_GROUP_READ, items, null, secret))
                .build();
    }

    public static Volume emptyDir(String name) {
        return new VolumeBuilder()
                .withName(name)
                .withEmptyDir(new EmptyDirVolumeSource())
                .build();
    }

    /** A pod without access to Kubernetes, on the machines that the RedisCluster may use. */
    public static PodSpec pod(RedisCluster cluster) {
        SchedulingSpec scheduling = cluster.getSpec().getScheduling();
        return new PodSpecBuilder()
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withNodeSelector(scheduling.getNodeSelector())
                .withTolerations(scheduling.getTolerations())
                .withPriorityClassName(scheduling.getPriorityClassName())
                .build();
    }

    public static PodSecurityContext podSecurity() {
        return new PodSecurityContextBuilder()
                .withRunAsNonRoot(true)
                .withRunAsUser(USER)
                .withRunAsGroup(USER)
                .withFsGroup(USER)
                .withFsGroupChangePolicy("OnRootMismatch")
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .build();
    }

    public static SecurityContext containerSecurity() {
        return new SecurityContextBuilder()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .build();
    }

    /** Returns {@code given}, or else the fallback, with a CPU limit only if Redis has one: a quota may require it. */
    public static ResourceRequirements resources(
            RedisCluster cluster, ResourceRequirements given, ResourceRequirements fallback) {
        if (given != null) {
            return given;
        }
        ResourceRequirementsBuilder resources = new ResourceRequirementsBuilder(fallback);
        return (ClusterSpec.hasLimit(cluster, "cpu") ? resources : resources.removeFromLimits("cpu")).build();
    }
}
