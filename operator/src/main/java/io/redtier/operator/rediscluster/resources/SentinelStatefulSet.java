package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.Labels;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.PodParts;
import io.redtier.operator.admission.NamespaceLimitsCache;
import io.redtier.operator.admission.ResourceFit;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.podtemplate.PodTemplateMerge;
import io.redtier.operator.rediscluster.rollout.TemplateInputs;
import io.redtier.operator.rediscluster.tls.TlsDirectives;
import io.redtier.operator.rediscluster.tls.TlsFiles;
import io.redtier.operator.rediscluster.tls.TlsPods;
import io.redtier.operator.rediscluster.tls.TlsPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** StatefulSet of the sentinel pods. */
@KubernetesDependent
public class SentinelStatefulSet extends OwnedResource<StatefulSet> {

    private static final long GRACE_SECONDS = 10;
    static final String CERTIFICATE = "redtier.io/certificate";
    private static final List<String> USERS =
            List.of(ClusterNames.SENTINEL_USERS_FILE, Owner.SENTINEL.key(), Owner.PROBE.key());

    private static final ResourceRequirements FALLBACK = ResourceFit.fallback("20m", "500m", "32Mi", "128Mi");

    private final ImageSource images;
    private final NamespaceLimitsCache limits;

    public SentinelStatefulSet(OperatorConfig config, NamespaceLimitsCache limits) {
        super(StatefulSet.class, ClusterNames::sentinel);
        this.images = ImageSource.of(config);
        this.limits = limits;
    }

    @Override
    protected boolean isHeldBack(WorkflowInput input, Context<RedisCluster> context) {
        return NetworkIsolation.holdsFirstPods(input.cluster(), context);
    }

    @Override
    protected StatefulSet desired(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
        Optional<String> certificate =
                TlsDirectives.areOn(input.state().config().live())
                        ? input.access().tls().files().map(TlsFiles::sentinelSerial)
                        : Optional.empty();
        StatefulSet wanted = desired(cluster, images.shortRepository(cluster), certificate);
        TlsPolicy policy = TlsPolicy.read(input.state().config().live());
        addTlsPolicy(wanted, policy);
        Container sentinel =
                wanted.getSpec().getTemplate().getSpec().getContainers().get(0);
        ResourceRequirements unfitted = sentinel.getResources();
        new ResourceFit(
                        input.track(() -> limits.get(cluster)),
                        ClusterSpec.sentinel(cluster).getResources(),
                        FALLBACK)
                .applyTo(wanted.getSpec().getTemplate().getSpec(), Labels.SENTINEL);
        certificate
                .flatMap(serial -> input.access().tls().files())
                .flatMap(TlsFiles::trustId)
                .ifPresent(id -> {
                    ObjectMeta pod = wanted.getSpec().getTemplate().getMetadata();
                    pod.setAnnotations(new ObjectMetaBuilder(pod)
                            .addToAnnotations(TlsPods.TRUST, id)
                            .build()
                            .getAnnotations());
                });
        String inputs = TemplateInputs.ofSentinels(
                context.getPrimaryResource(),
                policy,
                Optional.ofNullable(sentinel.getResources()).filter(fitted -> !fitted.equals(unfitted)));
        return PodTemplates.choose(
                images.add(wanted, PodTemplates.actual(wanted, context), cluster), inputs, input, context);
    }

    private static void addTlsPolicy(StatefulSet set, TlsPolicy policy) {
        set.getSpec().getTemplate().getSpec().getContainers().stream()
                .filter(container -> container.getName().equals(Labels.SENTINEL))
                .forEach(container -> container.getEnv().addAll(policy.sentinelEnvironment()));
    }

    /** @param certificate serial number of the one that they are to have; empty while they speak without TLS */
    public static StatefulSet desired(RedisCluster cluster, String imageRepository, Optional<String> certificate) {
        String name = cluster.getMetadata().getName();
        return new StatefulSetBuilder()
                .withMetadata(OwnedMetadata.of(cluster, ClusterNames.sentinel(cluster), Labels.SENTINEL))
                .withNewSpec()
                .withReplicas(ClusterSpec.sentinel(cluster).getReplicas())
                .withServiceName(ClusterNames.sentinelNodesService(cluster))
                .withPodManagementPolicy("Parallel")
                .withNewUpdateStrategy()
                // Kubernetes knows neither who the primary is nor who is in sync: see RollingUpdate.
                .withType("OnDelete")
                .endUpdateStrategy()
                .withNewSelector()
                .withMatchLabels(Labels.selector(name, Labels.SENTINEL))
                .endSelector()
                .withTemplate(PodTemplateMerge.merge(
                        podTemplate(cluster, imageRepository, certificate), cluster, Labels.SENTINEL))
                .endSpec()
                .build();
    }

    private static PodTemplateSpec podTemplate(
            RedisCluster cluster, String imageRepository, Optional<String> certificate) {
        Optional<String> secret = certificate.map(serial -> ClusterNames.sentinelCertificateSecret(cluster));
        return new PodTemplateSpecBuilder()
                .withNewMetadata()
                .withLabels(Labels.of(cluster.getMetadata().getName(), Labels.SENTINEL))
                // A sentinel reads it at the start alone.
                .withAnnotations(
                        certificate.map(serial -> Map.of(CERTIFICATE, serial)).orElse(null))
                .endMetadata()
                .withNewSpecLike(PodSpecs.pod(cluster))
                .withShareProcessNamespace(true) // see PodSpecs
                .withTerminationGracePeriodSeconds(GRACE_SECONDS)
                .withSecurityContext(PodSpecs.podSecurity())
                .withAffinity(Placement.affinity(cluster, Labels.SENTINEL))
                .withTopologySpreadConstraints(Placement.spread(cluster, Labels.SENTINEL))
                .addNewContainer()
                .withName(Labels.SENTINEL)
                .withImage(ClusterSpec.image(cluster, imageRepository))
                .withCommand(PodSpecs.script("start-sentinel.sh"))
                .addToPorts(PodParts.port(Labels.SENTINEL, RedisPorts.SENTINEL))
                .withEnv(PodSpecs.environment(cluster))
                .withResources(PodSpecs.resources(
                        cluster, ClusterSpec.sentinel(cluster).getResources(), FALLBACK))
                .withTerminationMessagePolicy(PodSpecs.LAST_WORDS)
                .withSecurityContext(PodSpecs.containerSecurity())
                .withReadinessProbe(Probes.frequent("ready", Labels.SENTINEL, 5, 3))
                .withLivenessProbe(Probes.frequent("live", Labels.SENTINEL, 10, 6))
                .withVolumeMounts(PodSpecs.mounts(cluster, secret))
                .endContainer()
                .withVolumes(PodSpecs.volumes(cluster, USERS, secret))
                .endSpec()
                .build();
    }
}
