package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.redtier.runtime.Redtier;
import io.redtier.sidecar.config.SidecarConfig;
import io.redtier.sidecar.internals.Channels;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientConfig;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An app on 127.0.0.1 that allows only localhost, behind a sidecar that listens on all addresses. */
@Timeout(120)
class SourceAddressIT {
    private static final String LOCALHOST = "127.0.0.1";
    private static final String POD = "127.0.0.5";
    private static final String OTHER = "127.0.0.9";

    private final Vertx vertx = EventLoops.start();
    private final List<String> sources = new CopyOnWriteArrayList<>();
    private final int appPort = await(
                    vertx.createHttpServer().requestHandler(this::answer).listen(0, LOCALHOST))
            .actualPort();
    private Sidecar sidecar;

    @AfterEach
    void stop() {
        if (sidecar != null) {
            sidecar.close();
        }
        await(vertx.close());
    }

    @ParameterizedTest
    @CsvSource({"HTTP_1_1, Http1", "HTTP_2, Http1", "HTTP_2, H2c"})
    void refusesOtherClientsBetweenRequestsOfLocalhost(HttpVersion version, String appProtocol) {
        start(Redtier.builder(), "REDTIER_APP_PROTOCOL", appProtocol);

        for (int round = 0; round < 4; round++) {
            assertThat(status(LOCALHOST, version, "/admin")).isEqualTo(200);
            assertThat(status(OTHER, version, "/admin")).isEqualTo(403);
        }
    }

    @Test
    void refusesTheWebSocketsOfOtherClients() {
        start(Redtier.builder());

        assertThat(webSocket(LOCALHOST)).isEqualTo(101);
        assertThat(webSocket(OTHER)).isEqualTo(403);
    }

    @Test
    void connectsFromLocalhostIfConfigured() {
        start(Redtier.builder(), "REDTIER_SOURCE_ADDRESS", "Loopback");

        assertThat(status(OTHER, HttpVersion.HTTP_1_1, "/admin")).isEqualTo(200);
    }

    @Test
    void neitherFillsNorRevalidatesTheCacheAsLocalhost(@TempDir Path directory) throws IOException {
        try (CachingWorld world = new CachingWorld(directory, Map.of("pages", CachingWorld.cache("/**")))) {
            start(Redtier.builder().document(world.document()).commandTimeout(Duration.ofSeconds(10)));
            eventually("a stale page is served, and revalidated").until(() -> {
                status(LOCALHOST, HttpVersion.HTTP_1_1, "/stale");
                return sources.stream().anyMatch(source -> source.endsWith("revalidates"));
            });
            assertThat(sources).contains(POD + " revalidates").doesNotContain(LOCALHOST + " revalidates");
            assertThat(sources).contains("forwarded for " + POD).doesNotContain("forwarded for " + LOCALHOST);

            assertThat(status(LOCALHOST, HttpVersion.HTTP_1_1, "/admin")).isEqualTo(403);
            assertThat(status(OTHER, HttpVersion.HTTP_1_1, "/admin")).isEqualTo(403);
        }
    }

    /** A port that {@code bind} has assigned can serve no other connection of the pod until it leaves TIME_WAIT. */
    @Test
    void boundSocketsGetTheirPortWhenTheyConnect() {
        HttpClient client = client(POD, HttpVersion.HTTP_1_1);
        Channel channel = Channels.of(
                await(client.request(HttpMethod.GET, appPort, LOCALHOST, "/")).connection());

        assertThat(channel.config().getOption(ChannelOption.<Boolean>valueOf("IP_BIND_ADDRESS_NO_PORT")))
                .isTrue();
        await(client.close());
    }

    private void answer(HttpServerRequest request) {
        String source = request.remoteAddress().hostAddress();
        if (request.path().equals("/stale")) {
            sources.add(source + (request.headers().contains("If-None-Match") ? " revalidates" : ""));
            sources.add("forwarded for " + request.getHeader("X-Forwarded-For"));
            request.response()
                    .putHeader("Cache-Control", "public, max-age=1, stale-while-revalidate=600")
                    .putHeader("Age", "5")
                    .putHeader("ETag", "\"1\"")
                    .end("page");
        } else if (!source.equals(LOCALHOST)) {
            request.response().setStatusCode(403).end();
        } else if (request.canUpgradeToWebSocket()) {
            request.toWebSocket();
        } else {
            request.response().end("settings");
        }
    }

    private void start(Redtier.Builder redtier, String... settings) {
        Map<String, String> environment = new HashMap<>(Map.of(
                "REDTIER_APP_PORT", String.valueOf(appPort),
                "REDTIER_LISTEN_PORT", "0",
                "REDTIER_MANAGEMENT_PORT", "0",
                "REDTIER_DRAIN", "1s"));
        for (int i = 0; i < settings.length; i += 2) {
            environment.put(settings[i], settings[i + 1]);
        }
        sidecar = new Sidecar(SidecarConfig.from(environment), redtier);
        sidecar.start();
    }

    private HttpClient client(String from, HttpVersion version) {
        HttpClientConfig config = new HttpClientConfig(
                new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(false));
        config.getTcpConfig().setLocalAddress(SocketAddress.inetSocketAddress(0, from));
        return vertx.httpClientBuilder().with(config).build();
    }

    private int status(String from, HttpVersion version, String path) {
        return status(client(from, version), path, HttpClientRequest::send);
    }

    private int webSocket(String from) {
        return status(
                client(from, HttpVersion.HTTP_1_1), "/admin", request -> request.putHeader("Connection", "Upgrade")
                        .putHeader("Upgrade", "websocket")
                        .putHeader("Sec-WebSocket-Version", "13")
                        .putHeader("Sec-WebSocket-Key", "AAAAAAAAAAAAAAAAAAAAAA==")
                        .connect());
    }

    private int status(HttpClient client, String path, Function<HttpClientRequest, Future<HttpClientResponse>> send) {
        try {
            return await(client.request(HttpMethod.GET, sidecar.port(), POD, path)
                            .compose(send))
                    .statusCode();
        } finally {
            await(client.close());
        }
    }

    private static <T> T await(Future<T> future) {
        return EventLoops.await(future);
    }
}
