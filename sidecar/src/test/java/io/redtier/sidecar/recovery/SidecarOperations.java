package io.redtier.sidecar.recovery;

import static io.redtier.sidecar.recovery.Load.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.Origin;
import io.redtier.sidecar.Sidecar;
import io.redtier.sidecar.Sidecars;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** Uses the rate limits, the response cache and the health endpoint of a sidecar. */
final class SidecarOperations implements AutoCloseable {
    private final Deployment redis;
    private final Origin app = new Origin();
    private final Sidecar sidecar;

    SidecarOperations(Deployment redis) throws IOException {
        this.redis = redis;
        this.sidecar = Sidecars.start(app, Policies.client(redis));
    }

    private record Response(int status, String cacheStatus, String body) {}

    void addTo(Load load) {
        app.answer("/limited");
        for (String key : redis.keys()) {
            // Without Redis, the limit denies.
            load.add("sidecar limit " + key, value -> assertThat(
                            send("GET", sidecar.port(), "/limited?user=" + key).status())
                    .isEqualTo(200));
            load.add("sidecar cache " + key, value -> changeAndRead("/pages/" + key, value));
        }
        load.add("sidecar health", value -> assertThat(
                        send("GET", sidecar.managementPort(), "/health/ready").body())
                .contains("\"shop/shop\":true")
                .doesNotContain("unusableNodes"));
    }

    private void changeAndRead(String path, String value) throws IOException {
        app.answer(path, request -> request.response().end(value));
        send("DELETE", sidecar.port(), path);
        send("GET", sidecar.port(), path);
        soon(() -> {
            Response response = send("GET", sidecar.port(), path);
            assertThat(response.body()).isEqualTo(value);
            assertThat(response.cacheStatus()).startsWith("redtier; hit");
        });
    }

    /** A blocking client costs a fraction of the CPU time of {@code HttpClient}. */
    private static Response send(String method, int port, String path) throws IOException {
        HttpURLConnection request = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + port + path).toURL().openConnection(Proxy.NO_PROXY);
        request.setRequestMethod(method);
        request.setReadTimeout(30_000);
        int status = request.getResponseCode();
        try (InputStream body = status < 400 ? request.getInputStream() : request.getErrorStream()) {
            return new Response(
                    status,
                    request.getHeaderField("Cache-Status"),
                    new String(body.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    @Override
    public void close() {
        sidecar.close();
        app.close();
    }
}
