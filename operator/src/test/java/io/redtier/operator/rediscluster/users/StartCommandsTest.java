package io.redtier.operator.rediscluster.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes are never started with a command that their version lacks. */
class StartCommandsTest {

    private static final String BEFORE =
            "user redtier-app.shop.deployment.catalog on #1 resetchannels -@all +get +hexpire\n";

    private final AclCache memory = new AclCache();

    @Test
    void anOperatorThatWasRestartedKeepsWhatNodesWereStartedWith() {
        assertThat(StartCommands.of(List.of(pod(0, true)), memory, BEFORE)).containsExactly("hexpire");
    }

    @Test
    void aNodeThatEndsBeforeItAnswersIsStartedWithoutThem() {
        assertThat(StartCommands.of(List.of(pod(1, false)), memory, BEFORE)).isEmpty();
        assertThat(StartCommands.of(List.of(pod(1, true)), memory, BEFORE))
                .as("one that was restarted for another reason, and is ready")
                .containsExactly("hexpire");
    }

    private static Pod pod(int restarts, boolean ready) {
        return new PodBuilder()
                .withNewMetadata()
                .withName("shop-0")
                .withUid("0")
                .endMetadata()
                .withNewStatus()
                .addNewContainerStatus()
                .withName("redis")
                .withRestartCount(restarts)
                .withReady(ready)
                .endContainerStatus()
                .endStatus()
                .build();
    }

    @Test
    void noticesThatTheServerOrItsModulesAreAboutToChange() {
        RedisCluster cluster = Specs.standalone();
        cluster.getSpec().setImage(null);
        cluster.getSpec().setVersion("8.8");
        List<Pod> pods = List.of(new PodBuilder()
                .withNewMetadata()
                .addToLabels("redtier.io/component", "redis")
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("redis")
                .withImage("docker.io/library/redis:8.8")
                .endContainer()
                .endSpec()
                .build());
        assertThat(StartCommands.isServerChanging(cluster, pods)).isFalse();

        cluster.getSpec().setModules(List.of());
        assertThat(StartCommands.isServerChanging(cluster, pods)).isTrue();

        cluster.getSpec().setModules(null);
        cluster.getSpec().setVersion("8.0");
        assertThat(StartCommands.isServerChanging(cluster, pods)).isTrue();
    }
}
