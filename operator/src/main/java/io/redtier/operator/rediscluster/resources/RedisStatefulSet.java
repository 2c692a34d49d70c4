package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.Lifecycle;
import io.fabric8.kubernetes.api.model.LifecycleBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.Labels;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.PodParts;
import io.redtier.operator.rediscluster.config.AcceptedConfig;
import io.redtier.operator.rediscluster.config.ConfigChange;
import io.redtier.operator.rediscluster.config.RedisConf;
import io.redtier.operator.rediscluster.inputs.DesiredState;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.persistence.SetReplacement;
import io.redtier.operator.rediscluster.podtemplate.PodTemplateMerge;
import io.redtier.operator.rediscluster.rollout.TemplateInputs;
import io.redtier.operator.rediscluster.storage.UnboundClaims;
import io.redtier.operator.rediscluster.tls.TlsDirectives;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** StatefulSet of the data pods. */
@KubernetesDependent
public class RedisStatefulSet extends OwnedResource<StatefulSet> {

    /** On the pod template: a change of it restarts the pods, for Redis reads its configuration at start. */
    static final String CONFIG_CHECKSUM = "redtier.io/config-checksum";

    private static final List<String> USERS =
            List.of(ClusterNames.USERS_FILE, Owner.REPLICATION.key(), Owner.PROBE.key(), Owner.POD.key());

    /** A primary hands over, and Redis waits up to 10 s for its replicas before it ends. */
    private static final long GRACE_SECONDS = 60;

    /** For a snapshot of whatever size. */
    private static final long GRACE_SECONDS_WITHOUT_LIMIT = 3600;

    /** What a slow volume takes of a snapshot in a second, in bytes. */
    private static final long SAVED_PER_SECOND = 20_000_000;

    private final ImageSource images;

    public RedisStatefulSet(OperatorConfig config) {
        super(StatefulSet.class, ClusterNames::primary);
        this.images = ImageSource.of(config);
    }

    @Override
    protected boolean isHeldBack(WorkflowInput input, Context<RedisCluster> context) {
        return NetworkIsolation.holdsFirstPods(input.cluster(), context);
    }

    @Override
    protected StatefulSet desired(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
        DesiredState state = input.state();
        StatefulSet desired = DataClaims.keep(
                PodTemplates.choose(
                        DefaultRequests.add(
                                desired(cluster, images.shortRepository(cluster), state.dataPods(), state.config()),
                                cluster,
                                images,
                                input::dependOnUnwatched,
                                context),
                        TemplateInputs.ofRedis(context.getPrimaryResource(), state.config()),
                        input,
                        context),
                context.getSecondaryResourcesAsStream(StatefulSet.class),
                ClusterSpec.isAddingPersistence(cluster));
        if (PodTemplates.actual(desired, context).isEmpty()) {
            // The planner has not seen these pods, and removes those that it can spare later.
            int adopted = SetReplacement.replicasToAdopt(desired, context.getSecondaryResources(Pod.class));
            desired.getSpec().setReplicas(Math.max(state.dataPods(), adopted));
        }
        return desired;
    }

    @Override
    public StatefulSet create(StatefulSet desired, RedisCluster cluster, Context<RedisCluster> context) {
        UnboundClaims.deleteBeforeNewSet(cluster, context.getClient());
        return super.create(desired, cluster, context);
    }

    @Override
    public StatefulSet update(
            StatefulSet actual, StatefulSet desired, RedisCluster cluster, Context<RedisCluster> context) {
        if (!SetReplacement.isNeeded(actual, desired)) {
            return super.update(actual, desired, cluster, context);
        }
        return SetReplacement.makeRoomFor(desired, context.getClient()) ? create(desired, cluster, context) : actual;
    }

    /** The StatefulSet with the given number of pods, whose Redis starts with the given directives. */
    public static StatefulSet desired(RedisCluster cluster, String imageRepository, int pods, AcceptedConfig config) {
        String name = cluster.getMetadata().getName();
        return new StatefulSetBuilder()
                .withMetadata(OwnedMetadata.of(cluster, ClusterNames.primary(cluster), Labels.REDIS))
                .withNewSpec()
                .withReplicas(pods)
                .withServiceName(ClusterNames.nodesService(cluster))
                .withPodManagementPolicy("Parallel")
                .withNewUpdateStrategy()
                // Kubernetes knows neither who the primary is nor who is in sync: see RollingUpdate.
                .withType("OnDelete")
                .endUpdateStrategy()
                .withNewPersistentVolumeClaimRetentionPolicy()
                .withWhenDeleted(
                        cluster.getSpec().getPersistence().getReclaimPolicy().name())
                .withWhenScaled("Retain")
                .endPersistentVolumeClaimRetentionPolicy()
                .withNewSelector()
                .withMatchLabels(Labels.selector(name, Labels.REDIS))
                .endSelector()
                .withTemplate(
                        PodTemplateMerge.merge(podTemplate(cluster, imageRepository, config), cluster, Labels.REDIS))
                .withVolumeClaimTemplates(DataClaims.templates(cluster))
                .endSpec()
                .build();
    }

    private static PodTemplateSpec podTemplate(RedisCluster cluster, String imageRepository, AcceptedConfig config) {
        Optional<String> certificate = ClusterSpec.wantsTls(cluster) || TlsDirectives.areOn(config.live())
                ? Optional.of(ClusterNames.certificateSecret(cluster))
                : Optional.empty();
        Map<String, String> annotations = new TreeMap<>(Map.of(CONFIG_CHECKSUM, RedisConf.checksum(cluster)));
        if (!config.restart().isEmpty()) {
            annotations.put(ConfigChange.RESTART, config.restart());
        }
        return new PodTemplateSpecBuilder()
                .withNewMetadata()
                .withLabels(Labels.of(cluster.getMetadata().getName(), Labels.REDIS))
                .withAnnotations(annotations)
                .endMetadata()
                .withNewSpecLike(PodSpecs.pod(cluster))
                .withShareProcessNamespace(true) // see PodSpecs
                .withTerminationGracePeriodSeconds(graceSeconds(cluster))
                .withSecurityContext(PodSpecs.podSecurity())
                .withAffinity(Placement.affinity(cluster, Labels.REDIS))
                .withTopologySpreadConstraints(Placement.spread(cluster, Labels.REDIS))
                .addNewContainer()
                .withName(Labels.REDIS)
                .withImage(ClusterSpec.image(cluster, imageRepository))
                .withCommand(PodSpecs.script(ClusterSpec.isSharded(cluster) ? "start-cluster.sh" : "start-redis.sh"))
                .withLifecycle(lifecycle(cluster))
                .addToPorts(PodParts.port(Labels.REDIS, RedisPorts.REDIS))
                .withEnv(PodSpecs.environment(cluster))
                .addAllToEnv(PodSpecs.startEnvironment(cluster, config))
                .withResources(cluster.getSpec().getResources())
                .withTerminationMessagePolicy(PodSpecs.LAST_WORDS)
                .withSecurityContext(PodSpecs.containerSecurity())
                .withReadinessProbe(Probes.frequent("ready", Labels.REDIS, 3, 3))
                .withLivenessProbe(Probes.frequent("live", Labels.REDIS, 10, 6))
                .withVolumeMounts(mounts(cluster, certificate))
                .endContainer()
                .withVolumes(volumes(cluster, certificate))
                .endSpec()
                .build();
    }

    /**
     * In mode Snapshot Redis writes all of its data before it ends; killed meanwhile it comes back with an earlier
     * snapshot. A snapshot is no larger than the memory limit. {@code maxMemory} and the size of the volume say nothing
     * here: they may change, and pods are not to be replaced for it.
     */
    public static long graceSeconds(RedisCluster cluster) {
        if (cluster.getSpec().getPersistence().getMode() != PersistenceMode.Snapshot) {
            return GRACE_SECONDS;
        }
        return Optional.ofNullable(cluster.getSpec().getResources())
                .map(ResourceRequirements::getLimits)
                .map(limits -> limits.get("memory"))
                .map(limit -> GRACE_SECONDS + Quantity.getAmountInBytes(limit).longValue() / SAVED_PER_SECOND)
                .orElse(GRACE_SECONDS_WITHOUT_LIMIT);
    }

    private static Lifecycle lifecycle(RedisCluster cluster) {
        return !ClusterSpec.isSharded(cluster) && !ClusterSpec.hasSentinels(cluster)
                ? null
                : new LifecycleBuilder()
                        .withNewPreStop()
                        .withNewExec()
                        .withCommand(PodSpecs.script(
                                ClusterSpec.isSharded(cluster) ? "hand-over.sh" : "hand-over-sentinel.sh"))
                        .endExec()
                        .endPreStop()
                        .build();
    }

    private static List<VolumeMount> mounts(RedisCluster cluster, Optional<String> certificate) {
        List<VolumeMount> mounts = new ArrayList<>(PodSpecs.mounts(cluster, certificate));
        mounts.add(PodParts.mount(ClusterNames.DATA_VOLUME, "/data", null));
        return mounts;
    }

    private static List<Volume> volumes(RedisCluster cluster, Optional<String> certificate) {
        List<Volume> volumes = new ArrayList<>(PodSpecs.volumes(cluster, USERS, certificate));
        if (!ClusterSpec.isPersistent(cluster)) {
            volumes.add(PodSpecs.emptyDir(ClusterNames.DATA_VOLUME));
        }
        return volumes;
    }
}
