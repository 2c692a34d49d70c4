package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.client.Config;
import io.redtier.devcluster.realapi.RealApiServer;
import io.redtier.manifests.check.CheckOptions;
import io.redtier.manifests.check.ManifestCheck;
import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.SourceFile;
import io.redtier.manifests.read.SourceFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the schema verdicts of {@code kubectl redtier check} with those of {@code kubectl apply --dry-run=server} on a
 * real API server. Both read the same files, so this also compares how they read YAML.
 */
class OfflineSchemaIT {

    private static final String NAMESPACE = "offline-schema";
    private static final Set<String> OF_THE_OPERATOR = Set.of(
            "Invalid",
            "Conflicted",
            "NotAllowed",
            "UnsafeEviction",
            "PersistenceRequired",
            "TargetNotFound",
            "Refused");
    private static final List<String> SPELLINGS = List.of(
            "caches: {a: {ttl: 1h}, a: {ttl: 1}}",
            "caches: {a: {ttl: 1}, a: {ttl: 1h}}",
            "caches: {a: &a {ttl: 1h}, b: {ttl: 1, <<: *a}}",
            "caches: {a: &a {ttl: 1h}, b: {<<: *a, ttl: 1}}",
            "caches: {no: {ttl: 1h}, 1: {ttl: 1h}, 1.50: {ttl: 1h}}",
            "caches: {a: {ttl: 1h, ttlJitterPercent: 060}}",
            "caches: {a: {ttl: 1h, ttlJitterPercent: 0o60}}",
            "caches: {a: {ttl: 1h, ttlJitterPercent: 09}}",
            "caches: {a: {ttl: 1h, ttlJitterPercent: 5.}}",
            "caches: {a: {ttl: 1h, ttlJitterPercent: !!str 5}}",
            "caches: {a: {ttl: 1h, nearCache: null}}",
            "caches: {a: {ttl: 1h}, b: null}",
            "caches: {a: {ttl: 1h, unknown: null}}",
            "caches: {a: {ttl: 1h, unknown: {inner: null}}}",
            "caches: {b: null}",
            "caches: {a: {ttl: 1h}}\n  suspend: Off",
            "caches: {a: {ttl: 1h}}\n  suspend: oFF",
            "caches: {a: {ttl: 1h}}\nstatus: {revision: 1}",
            "caches: {a: {ttl: 1h}}\nsepc: {}");

    @TempDir
    Path directory;

    private final List<String> manifests = new ArrayList<>();
    private final List<String> connection = new ArrayList<>();

    @Test
    void theExamplesAndFiveHundredSeededSets() throws Exception {
        RealApiServer server = RealApiServer.given(System.getenv()).orElse(null);
        assumeTrue(server != null, "no real API server is given: " + RealApiServer.howToGive());
        try (server) {
            connect(server.config());
            assumeTrue(
                    !kubectl("get", "crds", "-o", "name").contains("redtier.io"),
                    "the cluster has Redtier's CRDs already");
            collect();
            Path files = write();
            try {
                kubectl("create", "-f", "../crds");
                kubectl("create", "namespace", NAMESPACE);
                kubectl("wait", "--for=condition=Established", "--timeout=5m", "crds", "--all");
                compare(files, kubectl("apply", "--dry-run=server", "-o", "name", "-f", files.toString()));
            } finally {
                kubectl("delete", "--wait=false", "-f", "../crds");
                kubectl("delete", "--wait=false", "namespace", NAMESPACE);
            }
        }
    }

    private void collect() throws IOException {
        List<String> examples = documents("../crds/examples");
        manifests.addAll(examples);
        manifests.addAll(documents("../crds/src/test/resources/bad"));
        SPELLINGS.forEach(entries -> manifests.add("""
                apiVersion: redtier.io/v1
                kind: CachePolicy
                metadata: {name: spelling}
                spec:
                  clusterRef: {name: shop}
                  targetRefs: [{kind: Deployment, name: catalog}]
                  keyPrefix: "catalog:"
                  %s
                """.formatted(entries)));
        for (int seed = 100; seed < 100 + Integer.getInteger("offline.seeds", 500); seed++) {
            SeededManifests set = new SeededManifests(seed);
            set.surroundings();
            manifests.addAll(set.policies());
            manifests.add(set.withMistake(examples.get(seed % examples.size())));
        }
    }

    private static List<String> documents(String examples) throws IOException {
        return new SourceFiles()
                .add(Path.of(examples), false).list().stream()
                        .flatMap(file ->
                                Stream.of(new String(file.content(), StandardCharsets.UTF_8).split("(?m)^---$", -1)))
                        .toList();
    }

    /** Gives each manifest its own file, and a name that identifies it in the output of kubectl. */
    private Path write() throws IOException {
        Path files = Files.createDirectory(directory.resolve("manifests"));
        for (int i = 0; i < manifests.size(); i++) {
            Files.writeString(
                    files.resolve("m" + i + ".yaml"),
                    manifests
                            .get(i)
                            .replaceFirst(
                                    "(?m)^metadata:.*\\n( .*\\n)*",
                                    "metadata: {name: m" + i + ", namespace: " + NAMESPACE + "}\n"));
        }
        return files;
    }

    private void compare(Path files, String output) throws IOException {
        Set<String> accepted = output.lines()
                .map(line -> files.resolve(line.substring(line.indexOf('/') + 1) + ".yaml")
                        .toString())
                .collect(Collectors.toSet());
        System.out.println("the API server accepts " + accepted.size() + " of " + manifests.size() + " manifests");
        assertThat(accepted.size()).isBetween(manifests.size() / 4, manifests.size() * 3 / 4);
        SoftAssertions softly = new SoftAssertions();
        for (SourceFile file : new SourceFiles().add(files, false).list()) {
            List<Finding> errors = ManifestCheck.of(List.of(file), CheckOptions.DEFAULT).findings().stream()
                    .filter(finding -> finding.isError() && !OF_THE_OPERATOR.contains(finding.reason()))
                    .toList();
            softly.assertThat(errors.isEmpty())
                    .as("%s%s", new String(file.content(), StandardCharsets.UTF_8), errors)
                    .isEqualTo(accepted.contains(file.name()));
        }
        softly.assertAll();
    }

    /** A server that the test has started has no kubeconfig, and another is named by KUBECONFIG. */
    private void connect(Config config) throws IOException {
        if (config.getFile() == null) {
            connection.add("--kubeconfig="
                    + Files.writeString(directory.resolve("kubeconfig"), """
                    clusters: [{name: c, cluster: {server: "%s", certificate-authority-data: %s}}]
                    users: [{name: u, user: {token: %s}}]
                    contexts: [{name: c, context: {cluster: c, user: u}}]
                    current-context: c
                    """.formatted(
                                    config.getMasterUrl(), config.getCaCertData(), config.getOauthToken())));
        }
        connection.add("--cache-dir=" + directory.resolve("cache"));
    }

    /** Returns the standard output. kubectl continues after an object that is rejected. */
    private String kubectl(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(System.getenv().getOrDefault("KUBECTL", "kubectl")));
        command.addAll(connection);
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(Files.createDirectories(Path.of("target"))
                        .resolve("OfflineSchemaIT-kubectl.log")
                        .toFile()))
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }
}
