package io.redtier.operator.webhook;

import io.redtier.compiler.injection.InjectionRules;
import io.redtier.operator.webhook.WebhookServer.ServerCertificate;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Asks the webhook as an API server does, over TLS and about a pod that gets the sidecar. The first answers of a
 * process take seconds on a busy node, since classes are loaded for them: they are to be over before a pod depends on
 * one.
 */
final class WebhookSelfTest {

    /** What an answer may take once the webhook is warm. */
    private static final Duration GOAL = Duration.ofMillis(100);
    /** So many slow answers mean that the machine is slow, which waiting does not change. */
    private static final int MOST = 20;

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** The UID of the review. API servers use UUIDs. */
    static final String UID = "self";

    private static final String REVIEW = """
            {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {
              "uid": "%s", "namespace": "self", "operation": "CREATE", "object": {
                "apiVersion": "v1", "kind": "Pod",
                "metadata": {
                  "generateName": "self-1-", "labels": {"%s": "true", "pod-template-hash": "1"},
                  "ownerReferences": [
                    {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "self-1", "uid": "1", "controller": true}]},
                "spec": {"containers": [{
                  "name": "app", "image": "app",
                  "ports": [{"name": "http", "containerPort": 8080}],
                  "readinessProbe": {"httpGet": {"path": "/", "port": "http"}}}]}}}}
            """.formatted(UID, InjectionRules.LABEL);

    private WebhookSelfTest() {}

    /**
     * Returns when an answer was right and quick, or right and slow many times.
     *
     * @throws IOException if there is no right answer
     */
    static void run(Vertx vertx, String host, int port, ServerCertificate certificate)
            throws IOException, InterruptedException {
        HttpClient client = vertx.createHttpClient(new HttpClientOptions()
                .setSsl(true)
                .setTrustOptions(certificate.trust())
                // It is made for the name of a Service.
                .setVerifyHost(false)
                // An API server that asks for the first time has to connect, too.
                .setKeepAlive(false));
        try {
            for (int asked = 0; asked < MOST; asked++) {
                long begin = System.nanoTime();
                ask(client, host, port);
                if (System.nanoTime() - begin < GOAL.toNanos()) {
                    return;
                }
            }
        } finally {
            client.close();
        }
    }

    private static void ask(HttpClient client, String host, int port) throws IOException, InterruptedException {
        String answer;
        try {
            answer = client.request(HttpMethod.POST, port, host, InjectionRoute.PATH)
                    .compose(request -> request.send(REVIEW))
                    .compose(HttpClientResponse::body)
                    .map(Buffer::toString)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e);
        } catch (TimeoutException e) {
            throw new IOException("no response within " + PATIENCE.toSeconds() + " s", e);
        }
        if (!answer.contains("\"patch\"")) {
            throw new IOException("the test pod got no sidecar: " + answer);
        }
    }
}
