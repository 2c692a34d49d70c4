package io.redtier.sidecar.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.Origin;
import io.redtier.sidecar.Sidecar;
import io.redtier.sidecar.config.SidecarConfig;
import io.vertx.core.http.HttpConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reuse of connections to an HTTP/1.1 app, and retries. */
@Timeout(180)
class OriginClientIT {
    private final Origin app = new Origin();
    /** Keeps its connection, so all requests reach the same event loop and use the same pool. */
    private final HttpClient client = HttpClient.newHttpClient();

    private Sidecar sidecar;

    @BeforeEach
    void start() {
        sidecar = new Sidecar(new SidecarConfig(
                "127.0.0.1",
                0,
                "127.0.0.1",
                app.port(),
                SidecarConfig.AppProtocol.Http1,
                SidecarConfig.SourceAddress.Pod,
                0,
                List.of(),
                Duration.ofSeconds(1),
                "",
                null));
        sidecar.start();
    }

    @AfterEach
    void stop() {
        sidecar.close();
        app.close();
    }

    @Test
    void retriesOnANewConnectionWhenTheAppClosesAReusedOne() throws Exception {
        Set<HttpConnection> used = ConcurrentHashMap.newKeySet();
        app.answer("/x", request -> {
            if (used.add(request.connection())) {
                request.response().end("x");
            } else {
                request.connection().close();
            }
        });
        for (int i = 0; i < 5; i++) {
            assertThat(send("GET", Version.HTTP_1_1).body()).isEqualTo("x");
        }
        assertThat(app.asked("/x"))
                .as("requests of which some were asked again")
                .isGreaterThan(5);
    }

    @Test
    void unsafeRequestsAreNotRetried() throws Exception {
        app.answer("/x", request -> request.connection().close());
        assertThat(send("POST", Version.HTTP_1_1).statusCode()).isEqualTo(502);
        assertThat(app.asked("/x")).isEqualTo(1);
        assertThat(send("GET", Version.HTTP_1_1).statusCode()).isEqualTo(502);
        assertThat(app.asked("/x")).as("not for ever").isEqualTo(3);
    }

    @Test
    void onlyRetryableRequestsReuseConnectionsThatWereIdleForLong() throws Exception {
        List<HttpConnection> used = new CopyOnWriteArrayList<>();
        app.answer("/x", request -> {
            used.add(request.connection());
            request.response().end("x");
        });
        for (String method : List.of("GET", "GET", "POST", "POST")) {
            assertThat(send(method, Version.HTTP_1_1).statusCode()).isEqualTo(200);
            if (used.size() < 4) {
                // Longer than a POST trusts a connection, and shorter than one is kept.
                Thread.sleep(1300);
            }
        }
        assertThat(used.get(1)).isSameAs(used.get(0));
        assertThat(Set.copyOf(used.subList(1, 4))).as("each POST has a new one").hasSize(3);
    }

    @Test
    void aPostReusesAConnectionThatIsNotIdle() throws Exception {
        Set<HttpConnection> used = ConcurrentHashMap.newKeySet();
        app.answer("/x", request -> {
            used.add(request.connection());
            request.response().end("x");
        });
        for (String method : List.of("GET", "POST", "POST")) {
            assertThat(send(method, Version.HTTP_1_1).statusCode()).isEqualTo(200);
        }
        assertThat(used).as("connections to the app").hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(Version.class)
    void hopByHopHeadersAreNotForwarded(Version version) throws Exception {
        app.answer(
                "/x",
                "Connection",
                "keep-alive, X-Hop",
                "Keep-Alive",
                "timeout=5",
                "X-Hop",
                "here",
                "Upgrade",
                "h2c",
                "X-App",
                "yes");
        HttpResponse<String> answer = send("GET", version);
        assertThat(answer.version()).isEqualTo(version);
        assertThat(answer.headers().map().keySet())
                .contains("x-app")
                .doesNotContain("connection", "keep-alive", "x-hop", "upgrade");
    }

    @ParameterizedTest
    @ValueSource(strings = {"max-age=31536000000", "public, max-age=0", "max-age=3600; public", "max-age=\"60\""})
    void cacheControlOfTheAppIsForwardedUnchanged(String freshness) throws Exception {
        app.answer("/x", "Cache-Control", freshness, "Expires", "0");
        HttpResponse<String> answer = send("GET", Version.HTTP_1_1);
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().allValues("Cache-Control")).containsExactly(freshness);
    }

    private HttpResponse<String> send(String method, Version version) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + sidecar.port() + "/x");
        HttpRequest request = HttpRequest.newBuilder(uri)
                .method(method, BodyPublishers.noBody())
                .version(version)
                .build();
        return client.send(request, BodyHandlers.ofString());
    }
}
