package io.redtier.operator.webhook;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.WebhookFiles;
import io.vertx.core.Vertx;
import io.vertx.core.impl.VertxInternal;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** The webhook of a whole operator, and what an API server makes of it. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class WebhookIT {

    private static final String HELLO =
            "{\"containers\": [{\"name\": \"hello\", \"ports\": [{\"name\": \"http\", \"containerPort\": 8080}]}]}";
    private static final String NAMESPACE = "webhook";
    private static final int NOBODY = 1;

    EmbeddedCluster cluster;
    WebhookFiles webhook;

    @Inject
    Vertx vertx;

    @Inject
    WebhookServer server;

    @Test
    void answersWhileAllEventLoopsOfTheOperatorAreHeldUp() throws Exception {
        eventually("it is ready").until(() -> server.problem().isEmpty());
        ApiServerMock api = new ApiServerMock(webhook.port(), webhook.certificate());
        api.review("/inject", "true", HELLO);
        CountDownLatch end = new CountDownLatch(1);
        ((VertxInternal) vertx).getEventLoopGroup().forEach(loop -> loop.execute(() -> awaitQuietly(end)));
        try {
            // A stall of the machine delays one review; a dependency on the event loops would delay all of them.
            eventually("a review is answered promptly").pollDelay(Duration.ZERO).until(() -> {
                long begin = System.nanoTime();
                assertThat(api.review("/inject", "true", HELLO)).contains("\"patch\"");
                return Duration.ofNanos(System.nanoTime() - begin).compareTo(Duration.ofSeconds(1)) < 0;
            });
        } finally {
            end.countDown();
        }
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void aPodThatRequiresItsSidecarWaitsForAnOperator() {
        KubernetesClient client = cluster.client();
        client.resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: " + NAMESPACE + "}")
                .create();
        try {
            configure(NOBODY);
            deployment("required");
            eventually("it is told").untilAsserted(() -> assertThat(
                            client.v1().events().inNamespace(NAMESPACE).list().getItems())
                    .filteredOn(event -> event.getReason().equals("FailedCreate"))
                    .extracting(Event::getMessage)
                    .anyMatch(message -> message.contains("inject-required.redtier.io")
                            && message.contains("start-the-redtier-operator")));
            assertThat(pods()).isEmpty();

            configure(webhook.port());
            // Kubernetes tries again by itself, but not at once.
            client.apps()
                    .deployments()
                    .inNamespace(NAMESPACE)
                    .withName("hello")
                    .rolling()
                    .restart();
            eventually("it is made")
                    .untilAsserted(() -> assertThat(pods()).isNotEmpty().allSatisfy(pod -> assertThat(
                                    pod.getSpec().getInitContainers())
                            .extracting(Container::getName)
                            .containsExactly("redtier")));
        } finally {
            client.admissionRegistration()
                    .v1()
                    .mutatingWebhookConfigurations()
                    .withName(NAMESPACE)
                    .delete();
            client.namespaces().withName(NAMESPACE).delete();
        }
    }

    private List<Pod> pods() {
        return cluster.client().pods().inNamespace(NAMESPACE).list().getItems();
    }

    /** As the chart has it, but for this namespace and at an address instead of a Service. */
    private void configure(int port) {
        cluster.client()
                .resource("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: MutatingWebhookConfiguration
                metadata: {name: %s}
                webhooks:
                - name: inject-required.redtier.io
                  admissionReviewVersions: [v1]
                  sideEffects: None
                  failurePolicy: Fail
                  timeoutSeconds: 10
                  clientConfig:
                    url: https://127.0.0.1:%s/required/start-the-redtier-operator-or-set-redtier.io-inject-to-true
                    caBundle: %s
                  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %s}}
                  objectSelector: {matchExpressions: [{key: redtier.io/inject, operator: In, values: [required]}]}
                  rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods], scope: Namespaced}]
                """.formatted(
                        NAMESPACE,
                        port,
                        Base64.getEncoder()
                                .encodeToString(
                                        webhook.certificate().certificatePem().getBytes(StandardCharsets.US_ASCII)),
                        NAMESPACE))
                .fieldManager("kubectl")
                .forceConflicts()
                .serverSideApply();
    }

    private void deployment(String label) {
        cluster.client().resource("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {namespace: %s, name: hello}
                spec:
                  selector: {matchLabels: {app: hello}}
                  template:
                    metadata: {labels: {app: hello, redtier.io/inject: %s}}
                    spec: {containers: [{name: hello, image: none, ports: [{name: http, containerPort: 8080}]}]}
                """.formatted(NAMESPACE, label)).create();
    }
}
