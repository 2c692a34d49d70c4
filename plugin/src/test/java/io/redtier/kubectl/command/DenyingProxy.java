package io.redtier.kubectl.command;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Forwards reads to the embedded API server, which does not enforce RBAC, and denies those of one resource. */
final class DenyingProxy implements AutoCloseable {

    private final HttpServer proxy;

    DenyingProxy(KubernetesClient client, String deniedPath) throws IOException {
        proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        proxy.createContext("/", exchange -> answer(exchange, client, deniedPath));
        proxy.start();
    }

    /** Writes a kubeconfig for this proxy into a directory. */
    Path kubeconfig(Path directory) throws IOException {
        return Files.writeString(directory.resolve("restricted"), """
                current-context: a
                contexts: [{name: a, context: {cluster: a}}]
                clusters: [{name: a, cluster: {server: "http://127.0.0.1:%s"}}]
                """.formatted(
                        proxy.getAddress().getPort()));
    }

    private static void answer(HttpExchange exchange, KubernetesClient client, String deniedPath) throws IOException {
        String path = exchange.getRequestURI().getPath();
        boolean denied = path.contains(deniedPath);
        String body = denied ? """
                {"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "Forbidden", "code": 403, "message": "no access"}
                """ : client.raw(path);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(denied ? 403 : body == null ? 404 : 200, 0);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(Objects.toString(body, "").getBytes(StandardCharsets.UTF_8));
        }
    }

    @Override
    public void close() {
        proxy.stop(0);
    }
}
