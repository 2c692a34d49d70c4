package io.redtier.quarkus.deployment.devservices;

import io.redtier.testkit.manifests.ManifestSupport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Where dev mode finds the application's policies.
 *
 * @param manifests the configured files and directories of Kubernetes manifests
 * @param resources if none are configured, the first of these files that exists counts
 * @param namespace of the manifests that name none
 * @param workload empty for the only workload of the manifests
 */
record DevSource(List<Path> manifests, List<Path> resources, String namespace, String workload) {

    /** Returns the present contents by path; none if the application has no policies yet. */
    Map<String, byte[]> read() throws IOException {
        return ManifestSupport.read(paths());
    }

    String describe() {
        return paths().stream().map(Path::toString).collect(Collectors.joining(", "));
    }

    /** Returns whether the application means its policies to come from Kubernetes manifests. */
    boolean hasManifests() {
        return !manifests.isEmpty()
                || ManifestSupport.isAvailable()
                        && paths().stream().anyMatch(path -> path.toString().endsWith(".yaml"));
    }

    private List<Path> paths() {
        return manifests.isEmpty()
                ? resources.stream().filter(Files::isRegularFile).limit(1).toList()
                : manifests;
    }

    /** Returns the policies in the JSON that {@link DevPolicies} completes. */
    byte[] policies(Map<String, byte[]> files) {
        if (manifests.isEmpty()) {
            Map.Entry<String, byte[]> file = files.entrySet().iterator().next();
            if (file.getKey().endsWith(".json")
                    && !ManifestSupport.isManifest(new String(file.getValue(), StandardCharsets.UTF_8))) {
                return file.getValue();
            }
        }
        return ManifestSupport.compile(files, namespace, workload);
    }
}
