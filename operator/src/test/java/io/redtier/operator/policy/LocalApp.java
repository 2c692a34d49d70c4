package io.redtier.operator.policy;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Starts the library on the Redis of a {@link PolicyWorld}, without the DNS names of Kubernetes. */
public final class LocalApp {

    private LocalApp() {}

    public static Redtier start(PolicyWorld world, PolicyDocument document, Path binding) throws IOException {
        ClusterEntry redis = document.clusters().values().iterator().next();
        Files.writeString(binding.resolve(redis.bindingPath() + "password"), PolicyWorld.PASSWORD);
        return Redtier.builder()
                .document(PolicyDocument.of(
                        new Workload(document.workload().namespace(), "Deployment", "app"),
                        Map.of(
                                document.clusters().keySet().iterator().next(),
                                new ClusterEntry(
                                        ClusterEntry.Mode.Standalone,
                                        List.of(world.redis().host() + ":6379"),
                                        null,
                                        false,
                                        redis.bindingPath())),
                        document.caches(),
                        Map.of(),
                        Map.of()))
                .bindingDirectory(binding)
                .commandTimeout(Duration.ofSeconds(10))
                .build();
    }
}
