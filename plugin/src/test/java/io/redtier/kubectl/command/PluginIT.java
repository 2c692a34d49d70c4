package io.redtier.kubectl.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.devcluster.EmbeddedClusterExtension;
import io.redtier.kubectl.command.Program.Result;
import io.redtier.testredis.Slow;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What needs pods, and the definitions as they are, with TLS and client certificates. */
@Slow
class PluginIT {

    @RegisterExtension
    static final EmbeddedClusterExtension KUBERNETES =
            new EmbeddedClusterExtension(EmbeddedCluster.builder().crds(Path.of("../crds")));

    private static final Path SCRIPT = Path.of("../operator/src/main/resources/redtier/rediscluster/common.sh");

    @TempDir
    Path folder;

    private final Program kubectl = new Program(KUBERNETES.cluster().kubeconfig());

    @BeforeAll
    static void startRedis() throws IOException {
        Program.assumeKubectl();
        KubernetesClient client = KUBERNETES.cluster().client();
        client.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("shop-config")
                        .endMetadata()
                        .addToData("common.sh", Files.readString(SCRIPT))
                        .addToData("identity.sh", Files.readString(SCRIPT.resolveSibling("identity.sh")))
                        .build())
                .create();
        try (InputStream objects = PluginIT.class.getResourceAsStream("shop.yaml")) {
            client.load(objects).create();
        }
        client.pods().inNamespace("default").withName("shop-0").waitUntilReady(1, TimeUnit.MINUTES);
    }

    @Test
    void slowCommandsComeFromThePodsThemselves() {
        Result result = kubectl.run("slowlog", "shop");

        assertThat(result.err()).isEmpty();
        assertThat(result.out()).contains(" ms  shop-0  ").containsPattern("(?i)hello 3|auth");
    }

    @Test
    void aRestartMeetsTheRulesOfTheDefinition() {
        assertThat(kubectl.run("restart", "shop", "--yes").exitCode()).isZero();
        assertThat(kubectl.run("status").out()).startsWith("default/shop  Standalone  Unknown  not accepting writes");
    }

    @Test
    void aReportTellsMuchAndNoSecret() throws IOException {
        Path file = folder.resolve("report.tar.gz");

        Result result = kubectl.run("report", "--file", file.toString());

        assertThat(result).isEqualTo(new Result(0, file + "\n", ""));
        String report = unpacked(file);
        assertThat(report)
                .contains(
                        "report/status.txt",
                        "report/redisclusters.yaml",
                        "report/redisbackups.yaml",
                        "report/logs/default/shop-0-redis.log")
                .contains("the password is (removed), and this sentence is for support", "Ready to accept connections")
                .doesNotContain("Kirschkuchen", "S2lyc2Noa3VjaGVu", "nobody guesses", "Zwetschgendatschi");
        assertThat(kubectl.run("report", "--file", file.toString()).err()).contains("already exists");
    }

    private static String unpacked(Path file) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            in.transferTo(content);
        }
        return content.toString(StandardCharsets.UTF_8);
    }
}
