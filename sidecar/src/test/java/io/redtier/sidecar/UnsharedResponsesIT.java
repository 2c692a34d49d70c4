package io.redtier.sidecar;

import static io.redtier.sidecar.CachingWorld.status;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.StampedeProtection;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Responses that are not for others neither hold up nor reach other requests. Each test has its own path. */
@Timeout(300)
class UnsharedResponsesIT {

    private static final Duration HOUR = Duration.ofHours(1);

    private static CachingWorld world;

    private final BlockingQueue<HttpServerRequest> inApp = new LinkedBlockingQueue<>();

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new CachingWorld(
                directory,
                Map.of(
                        "lock",
                        patient("/lock/**", StampedeProtection.Mode.Lock),
                        "none",
                        patient("/none/**", StampedeProtection.Mode.None)));
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    private static CacheEntry patient(String paths, StampedeProtection.Mode mode) {
        return CachingWorld.cache(paths).toBuilder()
                .stampedeProtection(new StampedeProtection(mode, HOUR, HOUR, 1))
                .build();
    }

    @Test
    void neitherUsersNorAnonymousClientsWaitForAUserAtAnUnknownUrl() throws Exception {
        world.origin.answer("/lock/orders", inApp::add);
        var users = send("/lock/orders", "Authorization", 5);
        awaitInApp(5);

        world.origin.answer("/lock/orders");
        world.hit("/lock/orders");

        inApp.forEach(request -> request.response().end());
        assertThat(users).allMatch(user -> user.join().statusCode() == 200);
    }

    @Test
    void usersWaitAtASharedUrlButDoNotGetEachOthersFailures() throws Exception {
        world.origin.answer("/lock/news", "Cache-Control", "public, max-age=600");
        world.hit("/lock/news");
        world.send("PUT", "/lock/news");
        world.origin.answer("/lock/news", inApp::add);

        var users = send("/lock/news", "Cookie", 8);
        eventually().until(() -> world.management("/metrics").contains("reads_waiting{cache=\"lock\"} 7"));
        for (int i = 0; i < users.size(); i++) {
            HttpServerRequest request = inApp.take();
            request.response().setStatusCode(500).end(request.getHeader("Cookie"));
        }

        assertThat(users)
                .map(CompletableFuture::join)
                .allMatch(response ->
                        response.request().headers().allValues("Cookie").contains(response.body()));
    }

    @Test
    void theFirstCacheableResponseAfterUncacheableOnesIsStored() throws Exception {
        world.origin.answer("/lock/published", "Cache-Control", "no-store");
        world.isNotStored("/lock/published");

        world.origin.answer("/lock/published", "Cache-Control", "max-age=600");

        assertThat(status(world.get("/lock/published"))).contains("stored");
        world.hit("/lock/published");
    }

    @Test
    void theAppAnswersTheConditionsForAPrivateResponse() throws Exception {
        world.origin.answer("/lock/me", request -> request.response()
                .putHeader("Cache-Control", "private")
                .setStatusCode(request.getHeader("If-None-Match") == null ? 200 : 304)
                .end());
        world.get("/lock/me");

        assertThat(world.get("/lock/me", "If-None-Match", "\"1\"").statusCode()).isEqualTo(304);
    }

    @Test
    void withoutStampedeProtectionNoRequestWaitsAndTheFirstResponseIsStored() {
        world.origin.answer("/none/page", inApp::add);
        var clients = send("/none/page", "X-Request-Id", 5);
        awaitInApp(5);
        world.origin.answer(
                "/none/page", request -> request.response().setStatusCode(500).end());

        inApp.remove().response().end("first");

        assertThat(world.hit("/none/page").body()).isEqualTo("first");
        inApp.forEach(request -> request.response().end());
        clients.forEach(CompletableFuture::join);
    }

    @Test
    void aClientGetsNoEncodingThatItDidNotAcceptAlthoughTheAppOmitsVary() {
        world.origin.answer("/lock/app.js", request -> {
            if ("gzip".equals(request.getHeader("Accept-Encoding"))) {
                request.response().putHeader("Content-Encoding", "gzip");
            }
            request.response().end("script");
        });

        assertThat(world.hit("/lock/app.js", "Accept-Encoding", "gzip")
                        .headers()
                        .firstValue("Content-Encoding"))
                .contains("gzip");
        assertThat(world.hit("/lock/app.js", "Accept-Encoding", "gzip;q=0")
                        .headers()
                        .firstValue("Content-Encoding"))
                .isEmpty();
        assertThat(world.hit("/lock/app.js").headers().firstValue("Content-Encoding"))
                .isEmpty();
    }

    private static List<CompletableFuture<HttpResponse<String>>> send(String path, String header, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> world.client.sendAsync(
                        HttpRequest.newBuilder(world.uri(path))
                                .header(header, "user=" + i)
                                .build(),
                        HttpResponse.BodyHandlers.ofString()))
                .toList();
    }

    private void awaitInApp(int requests) {
        eventually().until(inApp::size, size -> size == requests);
    }
}
