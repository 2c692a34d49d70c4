package io.redtier.operator.rediscluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.ClusterKind;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.externalredis.ForeignServers;
import io.redtier.testredis.Programs;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** An app with ioredis uses the credentials of a prefix-only CachePolicy, as docs/clients.md describes. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class PrefixOnlyClientsIT {

    private static final String SPEC = "version: \"7.0\"\nmemory: {maxMemory: 64Mi}\n";
    private static final String ROTATE = "redtier.io/rotate-passwords";
    private static final List<String> KEY_OF_EACH_SHARD = List.of("ann", "bob", "eve");

    @TempDir
    Path directory;

    EmbeddedCluster kubernetes;

    @BeforeEach
    void needsIoredis() {
        Programs.assumeInstalled(
                Files.isDirectory(Path.of("../.redtier/tools/node-clients/node_modules/ioredis")),
                "ioredis is missing; ./redtier test PrefixOnlyClientsIT installs it");
    }

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    @Slow
    void standaloneWithTls() throws IOException {
        withTls("ioredis-standalone", "mode: Standalone\n");
    }

    @Test
    @Slow
    void clusterModeWithTls() throws IOException {
        withTls("ioredis-cluster", "mode: Cluster\nshards: 3\n");
    }

    @Test
    @Slow
    void sentinelModeThroughTheServiceAndTheSentinels() throws IOException {
        try (ClusterUnderTest shop =
                        new ClusterUnderTest(kubernetes, "ioredis-sentinel", SPEC + "mode: Sentinel\nreplicas: 1\n");
                IoredisApp app = new IoredisApp(kubernetes, shop.namespace())) {
            shop.awaitHealthy();
            app.start(ClusterKind.RedisCluster);

            assertIsolatedThroughARotation(app, () -> shop.annotate(ROTATE, "1"));

            assertThat(app.call("uri/carts:ann")).isEqualTo("rotated");
            app.awaitReply("sentinels/carts:ann", "rotated");
        }
    }

    @Test
    @Slow
    void externalRedis() throws IOException {
        try (ForeignServers servers = new ForeignServers(directory);
                IoredisApp app = new IoredisApp(kubernetes, "ioredis-external")) {
            var redis = servers.redis();
            String manifests = """
                    apiVersion: v1
                    kind: Namespace
                    metadata: {name: ioredis-external}
                    ---
                    apiVersion: v1
                    kind: Secret
                    metadata: {namespace: ioredis-external, name: admin, labels: {redtier.io/use: allowed}}
                    stringData: {password: %s}
                    ---
                    apiVersion: redtier.io/v1alpha1
                    kind: ExternalRedis
                    metadata: {namespace: ioredis-external, name: shop}
                    spec: {mode: Standalone, endpoints: [{host: %s}], auth: {secretRef: {name: admin}}}
                    """.formatted(ForeignServers.PASSWORD, redis.host());
            for (String manifest : manifests.split("---\n", -1)) {
                kubernetes.client().resource(manifest).create();
            }
            var external = kubernetes
                    .client()
                    .resources(ExternalRedis.class)
                    .inNamespace(app.namespace())
                    .withName("shop");
            app.start(ClusterKind.ExternalRedis);
            String previous = app.binding("password");

            assertIsolatedThroughARotation(
                    app,
                    () -> external.patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"metadata\": {\"annotations\": {\"" + ROTATE + "\": \"1\"}}}"));

            try (Jedis jedis = redis.connect()) {
                jedis.auth(app.binding("username"), previous);
                assertThat(jedis.get("carts:ann")).isEqualTo("rotated");
            }
            external.delete();
        }
    }

    private void withTls(String namespace, String mode) throws IOException {
        try (ClusterUnderTest shop =
                        new ClusterUnderTest(kubernetes, namespace, SPEC + mode + "tls: {enabled: true}\n");
                IoredisApp app = new IoredisApp(kubernetes, namespace)) {
            shop.awaitHealthy();
            IoredisApp.eventually(() -> assertThat(
                            shop.condition("CertificatesValid").orElseThrow().getStatus())
                    .isEqualTo("True"));
            app.start(ClusterKind.RedisCluster);

            assertThat(app.binding("uri")).startsWith("rediss://");
            assertIsolatedThroughARotation(app, () -> shop.annotate(ROTATE, "1"));
        }
    }

    private static void assertIsolatedThroughARotation(IoredisApp app, Runnable rotate) throws IOException {
        assertIsolated(app, "first");
        String previous = app.binding("password");

        rotate.run();

        IoredisApp.eventually(() -> assertThat(app.binding("password")).isNotEqualTo(previous));
        app.awaitReply("password", app.binding("password"));
        app.awaitReply("status", "ready");
        assertIsolated(app, "rotated");
        assertThat(app.pod().getStatus().getContainerStatuses().get(0).getRestartCount())
                .isZero();
        // ioredis only logs a denied ready check.
        assertThat(app.log()).doesNotContain("NOPERM", "ready check");
    }

    private static void assertIsolated(IoredisApp app, String value) throws IOException {
        for (String key : KEY_OF_EACH_SHARD) {
            assertThat(app.call("set/" + key + "/" + value)).isEqualTo("OK");
            assertThat(app.call("get/" + key)).isEqualTo(value);
            assertThat(app.call("unprefixed/get/carts:" + key)).isEqualTo(value);
            assertThat(app.call("unprefixed/get/orders:" + key)).startsWith("NOPERM");
        }
        assertThat(app.call("unprefixed/scan/0")).startsWith("NOPERM");
    }
}
