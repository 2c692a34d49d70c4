package io.redtier.operator.rediscluster.exporter;

import static io.redtier.operator.rediscluster.resources.PodSpecs.value;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.SecretVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.redtier.crds.rediscluster.ClientCertificates;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.Labels;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.OperatorConfig.RedisClusterSettings;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.PodParts;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.admission.NamespaceLimitsCache;
import io.redtier.operator.admission.ResourceFit;
import io.redtier.operator.rediscluster.inputs.DesiredState;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.metadata.AddedMetadata;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.model.Passwords;
import io.redtier.operator.rediscluster.podtemplate.PodTemplateMerge;
import io.redtier.operator.rediscluster.resources.OwnedMetadata;
import io.redtier.operator.rediscluster.resources.OwnedResource;
import io.redtier.operator.rediscluster.resources.PodSpecs;
import io.redtier.operator.rediscluster.tls.TlsDirectives;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * StatefulSet of the exporters, one for each data pod. They have pods of their own: a pod is ready only while all of
 * its containers are, so beside Redis an image that can't be pulled would take the node out of its Services and keep
 * machines from being drained.
 */
@KubernetesDependent
public class ExporterStatefulSet extends OwnedResource<StatefulSet> {

    /** Also a label of the pods, which many installations of Prometheus copy to what they scrape. */
    public static final String CLUSTER_LABEL = "rediscluster";

    public static final String PORT = "metrics";

    private static final String PASSWORD = "redtier.io/password";
    /** Not that of pods that speak TLS themselves. */
    private static final String AUTHORITY_VOLUME = "authority";

    private static final int ALL_READ = 0444;

    private static final ResourceRequirements FALLBACK = ResourceFit.fallback("10m", "200m", "24Mi", "96Mi");

    private final RedisClusterSettings settings;
    private final NamespaceLimitsCache limits;

    public ExporterStatefulSet(OperatorConfig config, NamespaceLimitsCache limits) {
        super(StatefulSet.class, ClusterNames::exporter);
        this.settings = config.rediscluster();
        this.limits = limits;
    }

    @Override
    protected StatefulSet desired(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
        DesiredState state = input.state();
        StatefulSet wanted = desired(
                cluster,
                settings.exporterImage(),
                settings.imagePullSecrets().orElse(List.of()),
                state.dataPods(),
                TlsDirectives.areOn(state.config().live()),
                ClusterSpec.hasPassword(cluster) ? Optional.of(password(cluster, input, context)) : Optional.empty());
        new ResourceFit(
                        input.track(() -> limits.get(cluster)),
                        cluster.getSpec().getExporter().getResources(),
                        FALLBACK)
                .applyTo(wanted.getSpec().getTemplate().getSpec(), Labels.EXPORTER);
        return wanted;
    }

    /** What the Secret says: a pod that starts before the Secret is written would keep the previous one. */
    private static String password(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
        return Passwords.owned(ClusterNames.usersSecret(cluster), context)
                .flatMap(secret -> PasswordEntry.read(secret, Owner.EXPORTER.key()))
                .orElseGet(() -> input.access().userFiles().passwords().of(Owner.EXPORTER));
    }

    /**
     * @param image unless the spec names one
     * @param pullSecrets names of Secrets by which it is pulled
     * @param pods how many data pods there are
     * @param tls whether Redis speaks TLS
     * @param password of the exporter's user; empty where Redis asks for none
     */
    public static StatefulSet desired(
            RedisCluster cluster,
            String image,
            List<String> pullSecrets,
            int pods,
            boolean tls,
            Optional<String> password) {
        PodTemplateSpec template = PodTemplateMerge.mergeCommon(
                podTemplate(cluster, image, pullSecrets, tls, password), cluster, Labels.EXPORTER);
        template.setMetadata(AddedMetadata.of(cluster).addTo(template.getMetadata()));
        return new StatefulSetBuilder()
                .withMetadata(OwnedMetadata.of(cluster, ClusterNames.exporter(cluster), Labels.EXPORTER))
                .withNewSpec()
                .withReplicas(pods)
                .withServiceName(ClusterNames.nodesService(cluster))
                .withPodManagementPolicy("Parallel")
                .withNewSelector()
                .withMatchLabels(Labels.selector(cluster.getMetadata().getName(), Labels.EXPORTER))
                .endSelector()
                .withTemplate(template)
                .endSpec()
                .build();
    }

    private static PodTemplateSpec podTemplate(
            RedisCluster cluster, String image, List<String> pullSecrets, boolean tls, Optional<String> password) {
        String name = cluster.getMetadata().getName();
        Map<String, String> labels = Labels.of(name, Labels.EXPORTER);
        labels.put(CLUSTER_LABEL, name);
        return new PodTemplateSpecBuilder()
                .withNewMetadata()
                .withLabels(labels)
                .withAnnotations(annotations(cluster, password))
                .endMetadata()
                .withNewSpecLike(PodSpecs.pod(cluster))
                .withTerminationGracePeriodSeconds(10L)
                .withSecurityContext(PodSpecs.podSecurity())
                .withImagePullSecrets(
                        pullSecrets.stream().map(LocalObjectReference::new).toList())
                .addNewContainer()
                .withName(Labels.EXPORTER)
                .withImage(Optional.ofNullable(cluster.getSpec().getExporter().getImage())
                        .orElse(image))
                .addToPorts(PodParts.port(PORT, RedisPorts.METRICS))
                .withEnv(environment(cluster, tls))
                .withResources(PodSpecs.resources(
                        cluster, cluster.getSpec().getExporter().getResources(), FALLBACK))
                .withTerminationMessagePolicy(PodSpecs.LAST_WORDS)
                .withSecurityContext(PodSpecs.containerSecurity())
                .withVolumeMounts(
                        tls ? List.of(PodParts.mount(AUTHORITY_VOLUME, TlsDirectives.DIRECTORY, true)) : List.of())
                .endContainer()
                .withVolumes(tls ? List.of(authority(cluster)) : List.of())
                .endSpec()
                .build();
    }

    private static Map<String, String> annotations(RedisCluster cluster, Optional<String> password) {
        Map<String, String> annotations = new TreeMap<>();
        // An exporter reads it at the start alone. Too short to guess a password by it.
        password.ifPresent(
                secret -> annotations.put(PASSWORD, AclUser.hash(secret).substring(0, 8)));
        if (!ClusterSpec.hasPodMonitor(cluster)) {
            annotations.put("prometheus.io/scrape", "true");
            annotations.put("prometheus.io/port", String.valueOf(RedisPorts.METRICS));
        }
        return annotations;
    }

    private static List<EnvVar> environment(RedisCluster cluster, boolean tls) {
        List<EnvVar> all = new ArrayList<>();
        all.add(PodParts.fromField("POD_INDEX", "metadata.labels['apps.kubernetes.io/pod-index']"));
        all.add(value(
                "REDIS_ADDR",
                (tls ? "rediss://" : "redis://") + ClusterNames.primary(cluster) + "-$(POD_INDEX)."
                        + ClusterNames.host(cluster, ClusterNames.nodesService(cluster)) + ":" + RedisPorts.REDIS));
        if (ClusterSpec.hasPassword(cluster)) {
            all.add(value("REDIS_USER", Owner.EXPORTER.user()));
            all.add(PodParts.fromSecret(
                    "REDIS_PASSWORD", ClusterNames.usersSecret(cluster), Owner.EXPORTER.key(), null));
        }
        if (tls) {
            all.add(value("REDIS_EXPORTER_TLS_CA_CERT_FILE", TlsDirectives.DIRECTORY + "/ca.crt"));
            // A given certificate need not have the names of all nodes.
            all.add(value("REDIS_EXPORTER_TLS_SERVER_NAME", ClusterNames.host(cluster, ClusterNames.primary(cluster))));
            if (showsCertificate(cluster)) {
                all.add(value("REDIS_EXPORTER_TLS_CLIENT_CERT_FILE", TlsDirectives.DIRECTORY + "/tls.crt"));
                all.add(value("REDIS_EXPORTER_TLS_CLIENT_KEY_FILE", TlsDirectives.DIRECTORY + "/tls.key"));
            }
        }
        // It tells passwords of others, so the user may not do it.
        all.add(value("REDIS_EXPORTER_CONFIG_COMMAND", "-"));
        // Whoever reaches the port could have it log in anywhere.
        all.add(value("REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT", "true"));
        // It tries twice, and Prometheus waits for 10 s: of a lost node it is to say that it is down.
        all.add(value("REDIS_EXPORTER_CONNECTION_TIMEOUT", "3s"));
        all.add(value("REDIS_EXPORTER_INCL_METRICS_FOR_EMPTY_DATABASES", "false"));
        all.add(value("REDIS_EXPORTER_EXCLUDE_LATENCY_HISTOGRAM_METRICS", "true"));
        return all;
    }

    private static boolean showsCertificate(RedisCluster cluster) {
        return ClusterSpec.clientCertificates(cluster) == ClientCertificates.Required;
    }

    /** What any client has, not the key of Redis. */
    private static Volume authority(RedisCluster cluster) {
        List<String> entries = showsCertificate(cluster) ? List.of("ca.crt", "tls.crt", "tls.key") : List.of("ca.crt");
        return new VolumeBuilder()
                .withName(AUTHORITY_VOLUME)
                .withSecret(new SecretVolumeSourceBuilder()
                        .withSecretName(ClusterNames.bindingSecret(cluster))
                        .withDefaultMode(ALL_READ)
                        .withItems(entries.stream()
                                .map(entry -> new KeyToPath(entry, null, entry))
                                .toList())
                        .build())
                .build();
    }
}
