package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IgnoredManifestsTest {
    @Test
    void warnsOnceAboutEachYamlFile(@TempDir Path parent) throws IOException {
        Path directory = parent.resolve("policy");
        List<String> warnings = new ArrayList<>();
        IgnoredManifests manifests = new IgnoredManifests(directory, warnings::add);
        manifests.check();

        Files.createDirectory(directory);
        for (String name : List.of("policies.json", "limits.yaml", ".#limits.yaml")) {
            Files.createFile(directory.resolve(name));
        }
        manifests.check();
        assertThat(warnings).singleElement().asString().contains("limits.yaml is ignored", "kubectl redtier render");

        Files.createFile(directory.resolve("caches.YML"));
        manifests.check();
        assertThat(warnings).hasSize(2).last().asString().contains("caches.YML is ignored");
    }
}
