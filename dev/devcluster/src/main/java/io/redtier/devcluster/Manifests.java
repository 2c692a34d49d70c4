package io.redtier.devcluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Objects from files. */
final class Manifests {
    /** The objects by the text of their file. Tests start many clusters with the same large CRDs. */
    private static final Map<String, List<HasMetadata>> PARSED = new ConcurrentHashMap<>();

    private Manifests() {}

    /** Creates what the YAML files of a folder say, in the order of their names. */
    static void load(KubernetesClient client, Path folder) throws IOException {
        List<Path> files;
        try (Stream<Path> entries = Files.list(folder)) {
            files = entries.filter(file -> file.toString().matches(".*\\.ya?ml"))
                    .sorted()
                    .toList();
        }
        for (Path file : files) {
            List<HasMetadata> objects = PARSED.computeIfAbsent(Files.readString(file), text -> client.load(
                            new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)))
                    .items());
            objects.forEach(object -> client.resource(object).create());
        }
    }
}
