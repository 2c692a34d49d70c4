package io.redtier.sidecar.recovery;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.ClusterEntry.Mode;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.sidecar.Sidecar;
import io.redtier.sidecar.Sidecars;
import io.redtier.testredis.Slow;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The calls of the local API for many keys, in each mode of Redis, and with policies that only a document can have. */
@Timeout(300)
class LocalApiBulkModesIT {
    private static final String DOCUMENT =
            """
            {"schemaVersion": 1, "generation": 1, "workload": {"namespace": "shop", "kind": "Deployment", "name": "app"},
             "clusters": {"shop/redis": CLUSTER},
             "caches": {
               "plain": {PLACE},
               "tagged": {PLACE, "tags": {"enabled": true}, "nearCache": {"ttl": "1h"}},
               "hashes": {PLACE, "storage": {"format": "Hash"}},
               "suspended": {PLACE, "suspended": true},
               "pages": {PLACE, "http": {"paths": ["/**"]}}}}
            """.replace("PLACE", "\"cluster\": \"shop/redis\", \"keyPrefix\": \"app:\", \"ttl\": \"1h\"");
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    Path directory;

    private int port;

    @Test
    void standalone() throws Exception {
        check(Mode.Standalone);
    }

    @Slow
    @ParameterizedTest
    @EnumSource(names = {"Sentinel", "Cluster"})
    void replicated(Mode mode) throws Exception {
        check(mode);
    }

    private void check(Mode mode) throws Exception {
        JsonObject values = new JsonObject();
        // The first value exceeds its share of a batch.
        IntStream.range(0, 100)
                .forEach(i -> values.put("key" + i, JsonObject.of("text", "x".repeat(i == 0 ? 50_000 : i))));
        String all = JsonObject.of("values", values).encode();
        String keys = JsonObject.of("keys", List.copyOf(values.fieldNames())).encode();
        try (Deployment redis = new Topology(mode, false).create(directory)) {
            redis.start();
            try (Sidecar sidecar = Sidecars.startLocalApi(policies(redis))) {
                port = Sidecars.localApiPort(sidecar);
                eventually().until(() -> post("plain", "put", all).statusCode() == 200);
                for (String cache : List.of("plain", "tagged", "hashes")) {
                    assertThat(post(cache, "put", all).body()).isEqualTo("{\"skipped\":[]}");
                    assertThat(new JsonObject(post(cache, "get", keys).body())).isEqualTo(new JsonObject(all));
                    assertThat(post(cache, "invalidate", keys).statusCode()).isEqualTo(204);
                    assertThat(post(cache, "get", keys).body()).isEqualTo("{\"values\":{}}");
                }
                assertThat(post("suspended", "put", all).body()).isEqualTo(keys.replace("keys", "skipped"));
                assertThat(post("suspended", "get", keys).body()).isEqualTo("{\"values\":{}}");
                assertThat(post("suspended", "invalidate", keys).statusCode()).isEqualTo(204);
                for (String operation : List.of("get", "put", "invalidate")) {
                    assertThat(post("pages", operation, operation.equals("put") ? all : keys)
                                    .body())
                            .contains("bad-request", "holds HTTP responses");
                }
            }
        }
    }

    private static Redtier.Builder policies(Deployment redis) {
        String document =
                DOCUMENT.replace("CLUSTER", JsonObject.mapFrom(redis.entry()).encode());
        return Redtier.builder()
                .bindingDirectory(redis.directory)
                .commandTimeout(Duration.ofSeconds(10))
                .document(PolicyDocuments.read(document.getBytes(StandardCharsets.UTF_8)));
    }

    private HttpResponse<String> post(String cache, String operation, String body)
            throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + port + "/v1/caches/" + cache + "/bulk/" + operation);
        HttpRequest request = HttpRequest.newBuilder(uri)
                .header("Redtier-Api", "1")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
