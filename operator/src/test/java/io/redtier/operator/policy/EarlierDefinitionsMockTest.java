package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.crds.ClusterKind;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.testredis.NeedsLinux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where people install the definitions, an operator may come before those of its release. */
@NeedsLinux
class EarlierDefinitionsMockTest {

    @Test
    void policiesGoOnWithoutTheDefinitionOfExternalRedis(@TempDir Path directory) throws IOException {
        Path crds = Files.createDirectory(directory.resolve("crds"));
        for (String name : new String[] {"redisclusters", "cachepolicies", "ratelimitpolicies"}) {
            String file = name + ".redtier.io-v1.yml";
            Files.copy(Path.of("../crds", file), crds.resolve(file));
        }
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .directory(directory.resolve("cluster"))
                .crds(crds)
                .nodes(false)
                .controllers(false)
                .start()) {
            Settings settings = Settings.with(Map.of());
            PolicyWatch watch = new PolicyWatch(cluster.client(), settings.policy(), settings.operator());
            try {
                watch.start();

                assertThat(watch.isComplete()).isTrue();
                assertThat(watch.cluster(ClusterId.of(ClusterKind.ExternalRedis, "shop", "legacy")))
                        .isEmpty();
            } finally {
                watch.stop();
            }
        }
    }
}
