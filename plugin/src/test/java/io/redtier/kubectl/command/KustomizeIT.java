package io.redtier.kubectl.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renames objects with the real {@code kubectl kustomize}. */
class KustomizeIT {

    @TempDir
    Path directory;

    private String render(String configurations) throws Exception {
        Files.writeString(directory.resolve("kustomization.yaml"), """
                namePrefix: test-
                resources: [shop.yaml, app.yaml]
                secretGenerator: [{name: login, namespace: shop, literals: [password=a]}]
                configurations: [%s]
                """.formatted(configurations));
        Process kubectl = new ProcessBuilder(
                        System.getenv().getOrDefault("KUBECTL", "kubectl"), "kustomize", directory.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(kubectl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(kubectl.waitFor()).as(output).isZero();
        return output;
    }

    private static String check(String manifests) {
        return new Program(null)
                .answering(manifests)
                .runAlone("check", "--complete", "-f", "-")
                .out();
    }

    @Test
    void referencesFollowANamePrefix() throws Exception {
        Program.assumeKubectl();
        Files.copy(Path.of("../crds/examples/shop.yaml"), directory.resolve("shop.yaml"));
        Files.copy(Path.of("../crds/kustomize/redtier-references.yaml"), directory.resolve("references.yaml"));
        Files.writeString(directory.resolve("app.yaml"), """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: catalog, namespace: shop}
                ---
                apiVersion: redtier.io/v1
                kind: RedisCluster
                metadata: {name: other, namespace: shop}
                spec:
                  mode: Standalone
                  version: "8.8"
                  memory: {maxMemory: 64Mi}
                  auth: {passwordSecretRef: {name: login, key: password}}
                """);

        assertThat(check(render(""))).contains("4 errors");
        String renamed = render("references.yaml");
        assertThat(check(renamed)).contains(" 0 errors");
        assertThat(renamed).doesNotContain("name: login");
    }
}
