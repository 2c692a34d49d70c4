package io.redtier.sidecar;

import static io.redtier.sidecar.CachingWorld.cache;
import static io.redtier.sidecar.CachingWorld.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.HttpCaching;
import io.redtier.runtime.document.HttpCaching.CacheMode;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Responses to requests with credentials are not shared, unless the app or the policy says so. Each test has its own path. */
@Timeout(180)
class PrivateResponsesIT {
    private static final String[] ANN = {"Cookie", "session=ann"};
    private static final String[] BOB = {"Cookie", "session=bob"};

    private static CachingWorld world;
    private static Origin origin;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new CachingWorld(
                directory,
                Map.of(
                        "pages", cache("/c/**"),
                        "changed", mode(CacheMode.All, "/changed/**"),
                        "marked", mode(CacheMode.OriginHeaders, "/marked/**"),
                        "users", cache("/users/**", "Cookie")));
        origin = world.origin;
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    private static CacheEntry mode(CacheMode mode, String paths) {
        return cache(paths)
                .withHttp(new HttpCaching(
                        List.of("GET", "HEAD"),
                        List.of(paths),
                        List.of(),
                        mode,
                        List.of(),
                        List.of(),
                        List.of(),
                        false));
    }

    /** As an app with sessions does that says neither Vary nor Cache-Control. */
    private static void greets(String path, String... headers) {
        origin.answer(path, request -> {
            for (int i = 0; i < headers.length; i += 2) {
                request.response().putHeader(headers[i], headers[i + 1]);
            }
            request.response().end("you are " + request.getHeader("Cookie"));
        });
    }

    @Test
    void responsesToRequestsWithCookiesAreNotShared() throws Exception {
        greets("/c/me");
        assertThat(world.get("/c/me", ANN).body()).isEqualTo("you are session=ann");
        assertThat(world.get("/c/me", BOB).body()).isEqualTo("you are session=bob");
        assertThat(world.get("/c/me").body()).isEqualTo("you are null");
        assertThat(world.hit("/c/me").body()).isEqualTo("you are null");
        assertThat(world.get("/c/me", ANN).body()).isEqualTo("you are session=ann");
        assertThat(status(world.get("/c/me", BOB))).isEqualTo("redtier; fwd=miss; detail=cookie");
        assertThat(world.management("/metrics"))
                .containsPattern("redtier_cache_calls_total\\{cache=\"pages\",result=\"withheld\"\\} [1-9]");
    }

    @Test
    void responsesToRequestsWithCookiesAreNotSharedAcrossAnOutage(@TempDir Path directory) throws Exception {
        ExecutorService clients = Executors.newFixedThreadPool(20);
        try (CachingWorld failing = new CachingWorld(directory, Map.of("pages", cache("/c/**")))) {
            List<String> paths = List.of("/c/plain", "/c/varied");
            paths.forEach(path -> failing.origin.answer(
                    path,
                    request -> failing.origin.after(20, () -> {
                        if (path.equals("/c/varied")) {
                            request.response().putHeader("Vary", "Cookie");
                        }
                        request.response().end("you are " + request.getHeader("Cookie"));
                    })));
            List<Future<?>> answered = new ArrayList<>();
            for (int i = 0; i < 400; i++) {
                String[] user = List.of(ANN, BOB, new String[0]).get(i % 3);
                String path = paths.get(i % 2);
                answered.add(
                        clients.submit(() -> assertThat(failing.get(path, user).body())
                                .isEqualTo("you are " + (user.length == 0 ? null : user[1]))));
                if (i == 100) {
                    answered.add(clients.submit(failing.redis::close));
                }
            }
            for (Future<?> answer : answered) {
                answer.get();
            }
            assertThat(failing.management("/metrics")).containsPattern("result=\"shared\"\\} [1-9]");
        } finally {
            clients.shutdownNow();
        }
    }

    @Test
    void responsesMarkedAsPublicAreShared() throws Exception {
        origin.answer("/c/marked", "Cache-Control", "public, max-age=600");
        world.get("/c/marked", ANN);
        assertThat(world.hit("/c/marked", BOB).body()).isEqualTo("answer 1");
        assertThat(world.hit("/c/marked").body()).isEqualTo("answer 1");
    }

    @Test
    void aLifetimeAloneSharesOnlyTheResponseToAnAnonymousRequest() throws Exception {
        greets("/c/kept", "Cache-Control", "max-age=600");
        assertThat(status(world.get("/c/kept", ANN))).isEqualTo("redtier; fwd=miss; detail=cookie");
        assertThat(world.get("/c/kept", BOB).body()).isEqualTo("you are session=bob");
        assertThat(world.hit("/c/kept").body()).isEqualTo("you are null");
        assertThat(world.hit("/c/kept", BOB).body()).isEqualTo("you are null");
    }

    @Test
    void aUsersPageLeavesTheVisitorsPageInTheCache() throws Exception {
        greets("/c/stays", "Cache-Control", "max-age=1, stale-while-revalidate=600", "Age", "5");
        world.hit("/c/stays");
        for (int i = 0; i < 5; i++) {
            assertThat(world.get("/c/stays", ANN).body()).isEqualTo("you are session=ann");
        }

        origin.answer(
                "/c/stays", request -> request.response().setStatusCode(500).end());

        assertThat(world.get("/c/stays").body()).isEqualTo("you are null");
    }

    @Test
    void requestsWithAnUnknownHeaderShareTheFirstLoadOfAPublicPage() {
        origin.answer(
                "/c/cold",
                request -> origin.after(500, () -> request.response()
                        .putHeader("Cache-Control", "public")
                        .end("page")));
        HttpRequest request = HttpRequest.newBuilder(world.uri("/c/cold"))
                .header("X-Edge-Location", "fra")
                .build();
        Stream.generate(() -> world.client.sendAsync(request, BodyHandlers.ofString()))
                .limit(10)
                .toList()
                .forEach(response -> assertThat(response.join().body()).isEqualTo("page"));
        assertThat(origin.asked("/c/cold")).isEqualTo(1);
    }

    @Test
    void varyCookieCachesPerUser() throws Exception {
        greets("/c/varied", "Vary", "Cookie");
        greets("/users/me");
        for (String path : List.of("/c/varied", "/users/me")) {
            for (String[] user : List.of(ANN, BOB)) {
                world.get(path, user);
                assertThat(world.hit(path, user).body()).isEqualTo("you are " + user[1]);
            }
            assertThat(origin.asked(path)).isEqualTo(2);
        }
    }

    @Test
    void cacheModeOriginHeadersSharesMarkedResponsesOnly() throws Exception {
        origin.answer("/marked/no", "ETag", "\"a\"");
        world.isNotStored("/marked/no");
        assertThat(status(world.get("/marked/no"))).isEqualTo("redtier; fwd=miss; detail=unmarked");
        origin.answer("/marked/yes", "Cache-Control", "public");
        world.get("/marked/yes");
        assertThat(world.hit("/marked/yes", ANN).body()).isEqualTo("answer 1");
    }

    @Test
    void cacheModeAllSharesResponsesUntilItIsChanged() throws Exception {
        greets("/changed/me", "Cache-Control", "max-age=600");
        world.get("/changed/me", ANN);
        assertThat(world.hit("/changed/me", BOB).body()).isEqualTo("you are session=ann");

        world.change("changed", cache("/changed/**"));

        assertThat(world.get("/changed/me", BOB).body()).isEqualTo("you are session=bob");
        assertThat(world.get("/changed/me").body()).isEqualTo("you are null");
        assertThat(world.hit("/changed/me").body()).isEqualTo("you are null");
    }
}
