package io.redtier.benchmarks.reaction;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.benchmarks.reaction.Reactions.Reaction;
import io.redtier.benchmarks.reaction.Reactions.Running;
import io.redtier.runtime.tls.PemContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/** From the API server's question about a new pod to the webhook's answer, on a connection that stays open. */
final class AdmissionReaction {
    private static final String REVIEW = """
            {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {
              "uid": "6f3a", "operation": "CREATE", "namespace": "shop",
              "object": {"apiVersion": "v1", "kind": "Pod",
                "metadata": {"generateName": "prices-5d9c7b-", "namespace": "shop",
                  "labels": {"app": "prices", "pod-template-hash": "5d9c7b", "redtier.io/inject": "true"},
                  "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "prices-5d9c7b",
                    "uid": "81c2", "controller": true}]},
                "spec": {"containers": [{"name": "app", "image": "prices:1",
                  "ports": [{"name": "http", "containerPort": 8080}]}]}}}}
            """;
    /** As many as a large roll-out creates; before them the JVM has not yet compiled anything. */
    private static final int FIRST = 20;

    private static final int TIMES = 1000;

    private final KubernetesClient client;

    AdmissionReaction(KubernetesClient client) {
        this.client = client;
    }

    void measure(Reactions reactions) throws Exception {
        URL webhook = address();
        SSLSocketFactory trust = trust();
        reactions.report("webhook's answer, the first", repeat(FIRST, reactions, webhook, trust), 100);
        reactions.report("webhook's answer, later", repeat(TIMES, reactions, webhook, trust), 10);
    }

    private static List<Reaction> repeat(int times, Reactions reactions, URL webhook, SSLSocketFactory trust)
            throws IOException {
        List<Reaction> all = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            Running running = reactions.start();
            String answer = ask(webhook, trust);
            all.add(running.stop());
            if (!answer.contains("\"patch\"")) {
                throw new IOException("the webhook injects nothing: " + answer);
            }
        }
        return all;
    }

    private static String ask(URL webhook, SSLSocketFactory trust) throws IOException {
        HttpsURLConnection connection = (HttpsURLConnection) webhook.openConnection();
        connection.setSSLSocketFactory(trust);
        // It is for the Service's name, and asked by the address; the authority has signed nothing else.
        connection.setHostnameVerifier((host, session) -> true);
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setDoOutput(true);
        try (OutputStream out = connection.getOutputStream()) {
            out.write(REVIEW.getBytes(StandardCharsets.UTF_8));
        }
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private URL address() throws IOException {
        Service service = client.services()
                .inNamespace("redtier-system")
                .withName("redtier-operator")
                .get();
        return URI.create("https://%s:8443/inject".formatted(service.getSpec().getClusterIP()))
                .toURL();
    }

    private SSLSocketFactory trust() throws IOException, GeneralSecurityException {
        String authority = client.admissionRegistration()
                .v1()
                .mutatingWebhookConfigurations()
                .withName("redtier-operator")
                .get()
                .getWebhooks()
                .get(0)
                .getClientConfig()
                .getCaBundle();
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                null,
                PemContext.trust(new String(Base64.getDecoder().decode(authority), StandardCharsets.UTF_8)),
                null);
        return context.getSocketFactory();
    }
}
