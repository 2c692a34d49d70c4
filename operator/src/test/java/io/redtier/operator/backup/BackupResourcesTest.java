package io.redtier.operator.backup;

import static io.redtier.operator.admission.Namespaces.resources;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.BackupSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RestoreSpec;
import io.redtier.crds.storage.BackupDestination;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.admission.Namespaces;
import io.redtier.operator.backup.BackupJob.Order;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.webhook.InjectionSettings;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The resources of the pods that make and restore backups. */
class BackupResourcesTest {

    private static final InjectionSettings SETTINGS = new SmallRyeConfigBuilder()
            .withMapping(InjectionSettings.class)
            .build()
            .getConfigMapping(InjectionSettings.class);
    private static final BackupDestination VOLUME =
            Serialization.unmarshal("pvc: {claimName: backups}", BackupDestination.class);
    private static final StatefulSet REDIS =
            Serialization.unmarshal("spec: {template: {spec: {containers: [{name: redis}]}}}", StatefulSet.class);

    private final RedisCluster cluster = Specs.standalone();

    BackupResourcesTest() {
        cluster.getSpec().setBackup(new BackupSpec());
        cluster.getSpec().setRestoreFrom(new RestoreSpec());
    }

    private PodSpec backup(NamespaceLimits limits) {
        Order order = new Order(VOLUME, "path", List.of(), List.of(), Duration.ofHours(1));
        return BackupJob.desired(Backups.byHand("one", "2026-01-01T00:00:00Z"), cluster, REDIS, order, SETTINGS, limits)
                .getSpec()
                .getTemplate()
                .getSpec();
    }

    private PodSpec restore(NamespaceLimits limits) {
        return RestoreServer.deployment(cluster, REDIS, VOLUME, "path", 0, SETTINGS, limits)
                .getSpec()
                .getTemplate()
                .getSpec();
    }

    private static Stream<Container> containers(PodSpec... pods) {
        return Stream.of(pods)
                .flatMap(pod -> Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream()));
    }

    @Test
    void everyContainerHasWhatAQuotaRequires() {
        assertThat(containers(backup(Namespaces.STRICT), restore(Namespaces.STRICT)))
                .hasSize(4)
                .allSatisfy(container -> {
                    assertThat(container.getResources().getRequests()).containsKeys("cpu", "memory");
                    assertThat(container.getResources().getLimits()).containsKeys("cpu", "memory");
                });
    }

    @Test
    void theSpecSetsTheResourcesOfEveryContainer() {
        cluster.getSpec().getBackup().setVerifyResources(resources("", "memory: 1Gi"));
        cluster.getSpec().getBackup().setResources(resources("", "memory: 2Gi"));
        cluster.getSpec().getRestoreFrom().setResources(resources("", "memory: 3Gi"));

        assertThat(containers(backup(NamespaceLimits.NONE), restore(NamespaceLimits.NONE))
                        .map(container -> container
                                .getResources()
                                .getLimits()
                                .get("memory")
                                .toString()))
                .containsExactly("1Gi", "2Gi", "3Gi", "3Gi");
    }

    @Test
    void thePodForRdbFilesRemembersTheirSizeAndHasRoomForThem() {
        cluster.getMetadata().setUid("0123abcd-0000");
        Deployment deployment =
                RestoreServer.deployment(cluster, REDIS, VOLUME, "path", 1L << 30, SETTINGS, Namespaces.STRICT);
        PodSpec pod = deployment.getSpec().getTemplate().getSpec();

        assertThat(RdbRestore.largestFile(cluster, deployment, new PodWords(List.of())))
                .isEqualTo(1L << 30);
        assertThat(pod.getInitContainers().get(0).getResources().getRequests().get("ephemeral-storage"))
                .hasToString("1344Mi");
        assertThat(containers(pod)).hasSize(3).allSatisfy(container -> assertThat(
                        container.getResources().getLimits())
                .containsKeys("cpu", "memory"));
    }

    @Test
    void theHeapShrinksWithTheMemoryLimit() {
        assertThat(backup(NamespaceLimits.NONE).getContainers().get(0).getCommand())
                .contains("-Xmx320m");
        assertThat(backup(Namespaces.withRange("max: {memory: 256Mi}"))
                        .getContainers()
                        .get(0)
                        .getCommand())
                .contains("-Xmx160m");
    }
}
