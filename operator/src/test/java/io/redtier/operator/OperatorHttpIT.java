package io.redtier.operator;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;

/** What the kubelet and Prometheus read, and who else may come there. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class OperatorHttpIT {

    @TestHTTPResource("/q/health")
    URI health;

    @TestHTTPResource("/q/metrics")
    URI metrics;

    @TestHTTPResource("/inject")
    URI reviews;

    @Test
    void aRunningOperatorIsHealthyAndTellsFigures() throws IOException, InterruptedException {
        eventually("it is ready").untilAsserted(() -> {
            HttpResponse<String> up = get(health);
            assertThat(up.statusCode()).as(up.body()).isEqualTo(200);
            assertThat(up.body()).contains("UP").doesNotContain("DOWN");
        });

        HttpResponse<String> figures = get(metrics);
        assertThat(figures.statusCode()).isEqualTo(200);
        assertThat(figures.body()).contains("jvm_threads_live_threads");
        assertThat(MetricsTable.served(figures.body()).entrySet().stream()
                        .filter(metric -> metric.getKey().startsWith("redtier_")))
                .as("the table of docs/metrics.md")
                .isSubsetOf(MetricsTable.labels("Operator").entrySet());
    }

    @Test
    void reviewsAreNotAnsweredWithoutTls() throws IOException, InterruptedException {
        HttpResponse<String> refused = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(reviews)
                                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(refused.body()).contains("https");
    }

    private static HttpResponse<String> get(URI uri) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }
}
