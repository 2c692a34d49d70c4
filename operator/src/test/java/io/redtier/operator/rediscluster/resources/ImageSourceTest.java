package io.redtier.operator.rediscluster.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterSpec;
import io.redtier.crds.rediscluster.Server;
import io.redtier.operator.rediscluster.rollout.RolloutProgress;
import io.redtier.operator.rediscluster.rollout.TemplateRollback;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Other names of the same image, and Secrets to pull it by, are no reason to restart a Redis that runs. */
class ImageSourceTest {

    private static final RolloutProgress COMPLETE = new RolloutProgress(Optional.empty(), Set.of("shop"));

    private final RedisCluster cluster = new RedisCluster();
    private Optional<StatefulSet> actual = Optional.empty();

    ImageSourceTest() {
        cluster.setSpec(new RedisClusterSpec());
    }

    @Test
    void redisOfAnEarlierOperatorKeepsItsShortName() {
        ranBefore("redis:7.2");
        StatefulSet before = actual.orElseThrow();

        reconcile("docker.io/library/redis", "7.2");
        assertThat(actual).contains(before);

        reconcile("docker.io/library/redis", "7.4");
        assertThat(image()).as("pods that are replaced anyway").isEqualTo("docker.io/library/redis:7.4");
        reconcile("redis", "7.4");
        assertThat(image()).isEqualTo("docker.io/library/redis:7.4");
    }

    @Test
    void aLongNameThatWasGivenBeforeIsTheSame() {
        ranBefore("docker.io/library/redis:7.2");
        reconcile("docker.io/library/redis", "7.2");
        assertThat(image()).isEqualTo("docker.io/library/redis:7.2");

        ranBefore("docker.io/valkey/valkey:8.0");
        reconcile("docker.io/valkey/valkey", "8.0");
        assertThat(image()).isEqualTo("docker.io/valkey/valkey:8.0");

        reconcile("registry.example.com/valkey", "8.0");
        assertThat(image()).as("another registry").isEqualTo("registry.example.com/valkey:8.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"valkey/valkey:8.0", "docker.io/valkey/valkey:8.0"})
    void replacingAValkeyImageWithItsNameRestartsNothing(String image) {
        cluster.getSpec().setImage(image);
        ImageSource images = new ImageSource("docker.io/library/redis", "docker.io/valkey/valkey", List.of());
        StatefulSet wanted = images.add(wanted(image), actual, cluster);
        actual = Optional.of(TemplateRollback.decide(wanted, actual, RolloutProgress.none(), "", false));
        settle();
        StatefulSet before = actual.orElseThrow();

        cluster.getSpec().setImage(null);
        cluster.getSpec().setServer(Server.Valkey);
        reconcile("docker.io/library/redis", "8.0");
        assertThat(actual.orElseThrow().getSpec()).isEqualTo(before.getSpec());

        reconcile("docker.io/library/redis", "9.1");
        assertThat(image()).isEqualTo("docker.io/valkey/valkey:9.1");
    }

    @Test
    void pullSecretsComeWithTheNextChangeOrAtOnceToPodsThatNeverRan() {
        reconcile("redis", "7.2");
        reconcile("redis", "7.2", "registry");
        assertThat(secrets()).as("without it they may never run").containsExactly("registry");

        settle();
        reconcile("redis", "7.2", "registry", "other");
        assertThat(secrets()).containsExactly("registry");
        reconcile("redis", "7.4", "registry", "other");
        assertThat(secrets()).containsExactly("registry", "other");
    }

    @Test
    void pullSecretsOfTheSpecStay() {
        StatefulSet wanted = wanted("redis:7.2");
        wanted.getSpec().getTemplate().getSpec().setImagePullSecrets(List.of(new LocalObjectReference("mine")));

        actual = Optional.of(ImageSource.put(wanted, Map.of("pull-secrets", "registry,mine")));

        assertThat(secrets()).containsExactly("mine", "registry");
    }

    @Test
    void infrequentProbesWaitForTheNextChangeOfTheTemplate() {
        ranBefore("redis:7.2");
        StatefulSet before = actual.orElseThrow();
        reconcile("redis", "7.2");
        assertThat(actual).contains(before);

        reconcile("redis", "7.4");
        StatefulSet changed = actual.orElseThrow();
        Container redis =
                changed.getSpec().getTemplate().getSpec().getContainers().get(0);
        assertThat(redis.getReadinessProbe().getExec().getCommand())
                .containsExactly("/bin/sh", "/etc/redtier/config/probe.sh", "ready", "redis", "infrequent");
        assertThat(redis.getLivenessProbe().getExec().getCommand()).endsWith("live", "redis", "infrequent");

        reconcile("redis", "7.4");
        assertThat(actual.orElseThrow().getSpec()).isEqualTo(changed.getSpec());
    }

    private void ranBefore(String image) {
        actual = Optional.of(
                TemplateRollback.decide(wanted(image), Optional.empty(), RolloutProgress.none(), "", false));
        actual = Optional.of(TemplateRollback.decide(wanted(image), actual, COMPLETE, "", false));
    }

    private void settle() {
        actual = Optional.of(TemplateRollback.decide(actual.orElseThrow(), actual, COMPLETE, "", false));
    }

    private void reconcile(String repository, String version, String... pullSecrets) {
        ImageSource images = new ImageSource(repository, "docker.io/valkey/valkey", List.of(pullSecrets));
        StatefulSet wanted = images.add(wanted(images.shortRepository(cluster) + ":" + version), actual, cluster);
        actual = Optional.of(TemplateRollback.decide(wanted, actual, RolloutProgress.none(), "", false));
    }

    private String image() {
        return actual.orElseThrow()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .get(0)
                .getImage();
    }

    private List<String> secrets() {
        return actual.orElseThrow().getSpec().getTemplate().getSpec().getImagePullSecrets().stream()
                .map(LocalObjectReference::getName)
                .toList();
    }

    private static StatefulSet wanted(String image) {
        return new StatefulSetBuilder()
                .withNewMetadata()
                .withName("shop")
                .endMetadata()
                .withNewSpec()
                .withReplicas(1)
                .withNewTemplate()
                .withNewSpec()
                .addNewContainer()
                .withName("redis")
                .withImage(image)
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }
}
