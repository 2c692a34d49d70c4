package io.redtier.operator.webhook;

import io.redtier.devcluster.apiserver.http.ServerCertificate;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Asks a webhook about pods as an API server does: by HTTP/1.1 over TLS, with nothing but the CA of its configuration.
 */
public final class ApiServerMock {

    private final int port;
    private final SSLContext trust;

    /** @param certificate of the webhook */
    public ApiServerMock(int port, ServerCertificate certificate) {
        this.port = port;
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            store.setCertificateEntry(
                    "ca",
                    CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(
                                    certificate.certificatePem().getBytes(StandardCharsets.US_ASCII))));
            TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            managers.init(store);
            trust = SSLContext.getInstance("TLS");
            trust.init(null, managers.getTrustManagers(), null);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The answer about a pod of a Deployment with one named port. */
    public String review(String path, String label, String spec) throws IOException {
        return post(path, """
                    {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {
                      "uid": "1", "namespace": "shop", "operation": "CREATE", "object": {
                        "apiVersion": "v1", "kind": "Pod",
                        "metadata": {
                          "generateName": "hello-5d4f-",
                          "labels": {"redtier.io/inject": "%s", "pod-template-hash": "5d4f"},
                          "ownerReferences": [{
                            "apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "hello-5d4f", "uid": "u", "controller": true}]},
                        "spec": %s}}}
                    """.formatted(label, spec));
    }

    /** Returns the answer to an AdmissionReview. */
    String post(String path, String review) throws IOException {
        HttpsURLConnection connection = connect(path);
        try (OutputStream out = connection.getOutputStream()) {
            out.write(review.getBytes(StandardCharsets.UTF_8));
        }
        return new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Whether the webhook lets it ask again on the same connection. */
    public boolean keepsConnection() throws IOException {
        HttpsURLConnection connection = connect(InjectionRoute.PATH);
        try (OutputStream out = connection.getOutputStream()) {
            out.write('x');
        }
        return !"close".equals(connection.getHeaderField("Connection"));
    }

    /** Opens a connection from another loopback address, and sends a text. */
    Socket sendFrom(String address, String text) throws IOException {
        Socket socket = trust.getSocketFactory().createSocket("127.0.0.1", port, InetAddress.getByName(address), 0);
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private HttpsURLConnection connect(String path) throws IOException {
        HttpsURLConnection connection = (HttpsURLConnection)
                URI.create("https://127.0.0.1:" + port + path).toURL().openConnection();
        connection.setSSLSocketFactory(trust.getSocketFactory());
        connection.setConnectTimeout((int) Duration.ofSeconds(10).toMillis());
        connection.setReadTimeout((int) Duration.ofSeconds(10).toMillis());
        connection.setRequestMethod("POST");
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setDoOutput(true);
        return connection;
    }
}
