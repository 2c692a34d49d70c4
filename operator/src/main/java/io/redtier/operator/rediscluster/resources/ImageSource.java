package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.Server;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.metadata.DeferredMetadata;
import io.redtier.operator.rediscluster.rollout.DeferredSettings;
import io.redtier.operator.rediscluster.rollout.TemplateRollback;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Where nodes get the images of Redis from. {@code redis} and {@code docker.io/library/redis} are the same image, so
 * pods are not replaced for the longer name, which some container runtimes insist on; nor for Secrets by which images
 * are pulled. Immutable.
 *
 * @param repository the one that {@code spec.version} is a tag of
 * @param valkeyRepository replaces {@code repository} if {@code spec.server} is Valkey
 * @param pullSecrets names of Secrets that each namespace with RedisClusters has
 */
public record ImageSource(String repository, String valkeyRepository, List<String> pullSecrets) {

    private static final String REGISTRY = "registry";
    private static final String PULL_SECRETS = "pull-secrets";
    /** What container runtimes put before a name without a registry, if they do. The longer one first. */
    private static final List<String> DEFAULT_REGISTRIES = List.of("docker.io/library/", "docker.io/");

    public ImageSource {
        pullSecrets = List.copyOf(pullSecrets);
    }

    public static ImageSource of(OperatorConfig config) {
        return new ImageSource(
                config.rediscluster().imageRepository(),
                config.rediscluster().valkeyImageRepository(),
                config.rediscluster().imagePullSecrets().orElse(List.of()));
    }

    /** The repository as it is called without the registry that everybody takes for granted. */
    String shortRepository(RedisCluster cluster) {
        return repository(cluster).substring(defaultRegistry(cluster).length());
    }

    private String repository(RedisCluster cluster) {
        return cluster.getSpec().getServer() == Server.Valkey ? valkeyRepository : repository;
    }

    private String defaultRegistry(RedisCluster cluster) {
        return DEFAULT_REGISTRIES.stream()
                .filter(repository(cluster)::startsWith)
                .findFirst()
                .orElse("");
    }

    /**
     * {@code wanted} with where its images come from, and with that alone; to be called before
     * {@link TemplateRollback#decide}.
     */
    StatefulSet add(StatefulSet wanted, Optional<StatefulSet> actual, RedisCluster cluster) {
        return DeferredSettings.add(
                wanted,
                actual.filter(set -> isKept(wanted, set, cluster)),
                former(cluster),
                () -> settings(cluster),
                ImageSource::put);
    }

    /**
     * What pod templates may have of these settings that tell nothing of them: the whole name of the repository, if it
     * was given so.
     */
    List<Map<String, String>> former(RedisCluster cluster) {
        Map<String, String> settings = settings(cluster);
        settings.keySet().retainAll(List.of(REGISTRY));
        return List.of(Map.of(), settings);
    }

    /** What is to be {@link #put} into new pod templates of a RedisCluster, including its common metadata and probes. */
    Map<String, String> settings(RedisCluster cluster) {
        Map<String, String> settings = new TreeMap<>();
        if (cluster.getSpec().getImage() == null && !defaultRegistry(cluster).isEmpty()) {
            settings.put(REGISTRY, defaultRegistry(cluster));
        }
        if (!pullSecrets.isEmpty()) {
            settings.put(PULL_SECRETS, String.join(",", pullSecrets));
        }
        settings.putAll(DeferredMetadata.settings(cluster));
        settings.putAll(Probes.SETTINGS);
        return settings;
    }

    /**
     * Whether the pods that there are may keep the settings that they have. Those that have never been ready may lack
     * just these, and lose nothing.
     */
    boolean isKept(StatefulSet wanted, StatefulSet actual, RedisCluster cluster) {
        PodSpec latest = podSpec(put(wanted, settings(cluster)));
        return TemplateRollback.hasWorked(actual)
                || (DeferredMetadata.isIn(actual, cluster)
                        && image(latest).equals(image(podSpec(actual)))
                        && latest.getImagePullSecrets().equals(podSpec(actual).getImagePullSecrets()));
    }

    /**
     * Writes the settings of images, the probes and the common metadata into a pod template. Other settings are ignored.
     */
    static StatefulSet put(StatefulSet set, Map<String, String> settings) {
        return DeferredMetadata.put(Probes.put(putImages(set, settings), settings), settings);
    }

    private static StatefulSet putImages(StatefulSet set, Map<String, String> settings) {
        String registry = settings.getOrDefault(REGISTRY, "");
        List<LocalObjectReference> secrets = Stream.concat(
                        podSpec(set).getImagePullSecrets().stream(),
                        Optional.ofNullable(settings.get(PULL_SECRETS)).stream()
                                .flatMap(names -> Stream.of(names.split(",")))
                                .map(LocalObjectReference::new))
                .distinct()
                .toList();
        if (registry.isEmpty() && secrets.isEmpty()) {
            return set;
        }
        return new StatefulSetBuilder(set)
                .editSpec()
                .editTemplate()
                .editSpec()
                .withImagePullSecrets(secrets)
                .editFirstContainer()
                .withImage(registry + image(podSpec(set)))
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    private static PodSpec podSpec(StatefulSet set) {
        return set.getSpec().getTemplate().getSpec();
    }

    private static String image(PodSpec pod) {
        return pod.getContainers().get(0).getImage();
    }
}
