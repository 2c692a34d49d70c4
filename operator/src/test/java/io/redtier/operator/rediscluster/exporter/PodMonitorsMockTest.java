package io.redtier.operator.rediscluster.exporter;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.redtier.crds.rediscluster.ExporterSpec;
import io.redtier.crds.rediscluster.MonitoringSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.devcluster.apiserver.ApiServer;
import io.redtier.devcluster.apiserver.ApiServerConfig;
import io.redtier.operator.ManualClock;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PodMonitors come and go with the spec, and with Prometheus Operator. */
class PodMonitorsMockTest {

    private static final Duration EVERY = Duration.ofSeconds(30);

    private static final String DEFINITION = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: podmonitors.monitoring.coreos.com}
            spec:
              group: monitoring.coreos.com
              scope: Namespaced
              names: {kind: PodMonitor, plural: podmonitors, singular: podmonitor, listKind: PodMonitorList}
              versions:
              - name: v1
                served: true
                storage: true
                schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
            """;

    private final ManualClock clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
    private final PodMonitors monitors =
            new PodMonitors(new ClusterMemory(), Map.of("release", "prometheus"), clock, EVERY);
    private RedisCluster cluster;
    private ApiServer server;
    private KubernetesClient client;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        server = ApiServer.start(ApiServerConfig.in(directory));
        client = server.client();
        client.resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}")
                .create();
        client.resource(Files.readString(Path.of("../crds/redisclusters.redtier.io-v1.yml")))
                .create();
        // What has no owner is removed at once.
        cluster = client.resource(monitored(true)).create();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void comesWithPrometheusOperatorAndGoesWithTheSpec() {
        assertThat(monitors.apply(cluster, client)).get().asString().contains("install Prometheus Operator");

        client.resource(DEFINITION).create();
        assertThat(monitors.apply(cluster, client))
                .as("not asked again at once")
                .isPresent();
        awaitWritten(cluster);

        GenericKubernetesResource monitor = monitor().get();
        assertThat(monitor.getMetadata().getLabels()).containsEntry("release", "prometheus");
        assertThat(monitor.hasOwnerReferenceFor(cluster.getMetadata().getUid())).isTrue();
        assertThat(monitor.<List<Object>>get("spec", "podTargetLabels")).isEqualTo(List.of("rediscluster"));

        cluster.getSpec().getMonitoring().setPodMonitor(false);
        assertThat(monitors.apply(cluster, client)).isEmpty();
        assertThat(monitor().get()).isNull();
    }

    @Test
    void leavesThatOfSomebodyElse() {
        client.resource(DEFINITION).create();
        awaitWritten(cluster);
        RedisCluster another = monitored(false);

        assertThat(monitors.apply(another, client)).isEmpty();

        assertThat(monitor().get()).isNotNull();
    }

    private void awaitWritten(RedisCluster wanted) {
        eventually("the PodMonitor is written").until(() -> {
            clock.advance(EVERY.plusSeconds(1));
            return monitors.apply(wanted, client).isEmpty();
        });
    }

    private Resource<GenericKubernetesResource> monitor() {
        return client.genericKubernetesResources(ExporterPodMonitor.KIND)
                .inNamespace("shop")
                .withName("shop-exporter");
    }

    private static RedisCluster monitored(boolean podMonitor) {
        RedisCluster cluster = Specs.sentinel();
        cluster.getSpec().setExporter(new ExporterSpec());
        MonitoringSpec monitoring = new MonitoringSpec();
        monitoring.setPodMonitor(podMonitor);
        cluster.getSpec().setMonitoring(monitoring);
        return cluster;
    }
}
