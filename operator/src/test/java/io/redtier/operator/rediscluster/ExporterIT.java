package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Programs.assumeInstalled;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.operator.MetricsTable;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** Metrics of Redis by the real exporter, and Redis without it. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class ExporterIT {

    private static final String SPEC = "mode: Standalone\nversion: \"7.0\"\nmemory: {maxMemory: 64Mi}\n";

    /** Those of replicas, of mode Cluster, and of the default image, which is newer than Debian's. */
    private static final Set<String> OF_OTHERS =
            Set.of("redis_master_link_up", "redis_cluster_slots_ok", "redis_cluster_slots_fail", "redis_max_clients");

    EmbeddedCluster kubernetes;

    @BeforeEach
    void thereIsAnExporter() {
        assumeInstalled(
                EmbeddedClusterResource.hasExporter(), "no redis_exporter here; ./redtier test fetches it on Debian");
    }

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void oneLineBringsTheFiguresAndABadImageTakesNothingButThem() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "exported", SPEC)) {
            shop.awaitHealthy();
            Pod redis = shop.pods(Labels.REDIS).get(0);
            shop.apply(SPEC + "exporter: {enabled: true}\n");
            shop.awaitCondition("MetricsExported", "True", "Running");
            try (Jedis jedis = shop.connect("shop")) {
                jedis.configSet("slowlog-log-slower-than", "0");
                jedis.set("secret-key", "value");
            }

            String figures = figures(shop);

            assertThat(MetricsTable.families(figures))
                    .as("the table of docs/metrics.md")
                    .containsAll(MetricsTable.names("Redis").stream()
                            .filter(name -> !OF_OTHERS.contains(name))
                            .toList());
            assertThat(value(figures, "redis_slowlog_last_id")).isPositive();
            assertThat(figures).doesNotContain("secret-key");

            shop.apply(SPEC + "exporter: {image: registry.example.com/none}\n");
            shop.awaitCondition("MetricsExported", "False", "ExporterFailing");
            shop.awaitEvents("ExporterFailing");
            assertThat(shop.condition("Ready").get().getStatus()).isEqualTo("True");
            assertThat(shop.condition("Degraded").get().getStatus()).isEqualTo("False");
            try (Jedis jedis = shop.connect("shop")) {
                assertThat(jedis.get("secret-key")).isEqualTo("value");
            }

            shop.apply(SPEC);
            eventually("the exporter is gone").until(() -> shop.pods(Labels.EXPORTER), List::isEmpty);
            assertThat(shop.pods(Labels.REDIS))
                    .singleElement()
                    .extracting(pod -> pod.getMetadata().getUid())
                    .as("Redis has not restarted for any of it")
                    .isEqualTo(redis.getMetadata().getUid());
        }
    }

    @Test
    @Slow
    void itVerifiesRedisAndFollowsItsPasswords() {
        String spec = SPEC + "tls: {enabled: true}\nexporter: {enabled: true}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "exported-tls", spec)) {
            shop.awaitCondition("MetricsExported", "True", "Running");
            figures(shop);
            String before = shop.pods(Labels.EXPORTER).get(0).getMetadata().getUid();

            shop.annotate("redtier.io/rotate-passwords", "now");

            eventually("an exporter with the new password").until(() -> shop.pods(Labels.EXPORTER).stream()
                    .anyMatch(pod -> !pod.getMetadata().getUid().equals(before)));
            figures(shop);
        }
    }

    @Test
    @Slow
    void itFollowsRedisToTlsAndBack() {
        String spec = SPEC + "exporter: {enabled: true}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "exported-moving", spec)) {
            shop.awaitHealthy();
            figures(shop);

            shop.apply(spec + "tls: {enabled: true}\n");
            eventually("TLS").until(() -> shop.binding().get("tls"), "true"::equals);
            figures(shop);
        }
    }

    /** What Prometheus reads, once the exporter has reached Redis. */
    private static String figures(ClusterUnderTest shop) {
        return eventually("an exporter reaches its Redis")
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> read(shop), text -> value(text, "redis_up") == 1);
    }

    private static String read(ClusterUnderTest shop) throws IOException, InterruptedException {
        String address = shop.pods(Labels.EXPORTER).stream()
                .map(Pod::getStatus)
                .filter(status -> status != null && status.getPodIP() != null)
                .map(PodStatus::getPodIP)
                .findFirst()
                .orElseThrow(() -> new IOException("no exporter"));
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://" + address + ":9121/metrics"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private static double value(String text, String metric) {
        return text.lines()
                .filter(line -> line.startsWith(metric + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(metric.length() + 1)))
                .findFirst()
                .orElse(-1);
    }
}
