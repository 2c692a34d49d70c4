package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.problem.ProblemDocument;
import io.redtier.runtime.testing.HttpContract;
import io.redtier.runtime.testing.Instances;
import io.redtier.sidecar.config.SidecarConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The sidecar answers for the limits and the cache. The lock is the app's, and the sidecar passes its errors on. */
@Timeout(300)
class HttpContractIT {
    @Test
    void sidecar() throws Exception {
        HttpServer app = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        int appPort = app.getAddress().getPort();
        SidecarConfig config = new SidecarConfig(
                "127.0.0.1",
                0,
                "127.0.0.1",
                appPort,
                SidecarConfig.AppProtocol.Http1,
                SidecarConfig.SourceAddress.Pod,
                0,
                List.of(),
                Duration.ofSeconds(20),
                "",
                null);
        try (HttpContract contract = new HttpContract();
                Redtier library =
                        Instances.patient().document(contract.policies()).build();
                Sidecar sidecar = new Sidecar(config, Instances.patient().document(contract.policies()))) {
            app.createContext("/", exchange -> send(exchange, 200, "ok"));
            app.createContext("/contract/locked", exchange -> locked(exchange, library));
            app.start();
            sidecar.start();
            Instances.awaitConnected(library);
            awaitConnected(sidecar);

            contract.verify(sidecar.port(), "cache-unavailable");
        } finally {
            app.stop(0);
        }
    }

    private static void awaitConnected(Sidecar sidecar) {
        HttpClient client = HttpClient.newHttpClient();
        URI uri = URI.create("http://127.0.0.1:" + sidecar.managementPort() + "/health/ready");
        HttpRequest ready = HttpRequest.newBuilder(uri).build();
        eventually().until(() -> client.send(ready, HttpResponse.BodyHandlers.ofString())
                .body()
                .contains("\"a/a\":true"));
    }

    private static void locked(HttpExchange exchange, Redtier library) throws IOException {
        try {
            library.lock("contract").acquire("-").close();
            send(exchange, 200, "ok");
        } catch (RuntimeException e) {
            ProblemDocument problem = ProblemDocument.of(e).orElseThrow();
            problem.headers().forEach(exchange.getResponseHeaders()::set);
            exchange.getResponseHeaders().set("Content-Type", ProblemDocument.MEDIA_TYPE);
            send(exchange, problem.status(), problem.json());
        }
    }

    private static void send(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }
}
