package io.redtier.sidecar;

import static io.redtier.sidecar.CachingWorld.cache;
import static io.redtier.sidecar.CachingWorld.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.cache.LoginHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random users with random login headers read pages with random cache headers, alone and concurrently. With the default
 * {@code cacheMode}, nobody gets the page of another user unless the app said {@code public} or {@code s-maxage}. The property
 * {@code pages.seeds} sets the number of seeds.
 */
@Timeout(300)
class PersonalPagesIT {
    private static final int PAGES = 40;
    private static final String GUEST = "guest";
    private static final List<String> USERS = List.of("ann", "bob", "eve", GUEST);
    private static final List<String> DIRECTIVES = List.of(
            "max-age=600",
            "max-age=600",
            "max-age=0",
            "must-revalidate",
            "proxy-revalidate",
            "no-cache",
            "immutable",
            "stale-while-revalidate=600",
            "stale-if-error=600",
            "private",
            "public",
            "s-maxage=600",
            "s-maxage=0");
    private static final Map<String, String> OTHER_HEADERS = Map.of(
            "Expires", "Thu, 18 Aug 2050 02:01:18 GMT",
            "Last-Modified", "Mon, 02 Nov 2026 10:00:00 GMT",
            "ETag", "\"the same for all\"",
            "CDN-Cache-Control", "max-age=600");

    private static CachingWorld world;

    /** A page that the app writes for the user whom the header {@code login} names. */
    private record Page(String path, String login, List<String> directives, String separator, List<String> headers) {
        static Page random(String path, Random random) {
            String login =
                    switch (random.nextInt(3)) {
                        case 0 -> "Cookie";
                        case 1 -> pick(LoginHeaders.ALL, random);
                        default ->
                            pick(List.of("X-", "X-Forwarded-", "CF-", "Sec-", ""), random) + "Id"
                                    + random.nextInt(1000);
                    };
            List<String> headers = new ArrayList<>();
            OTHER_HEADERS.keySet().stream()
                    .sorted()
                    .filter(name -> random.nextInt(4) == 0)
                    .forEach(name -> headers.addAll(List.of(name, OTHER_HEADERS.get(name))));
            if (random.nextInt(3) == 0) {
                headers.addAll(List.of("Vary", pick(List.of("Cookie", "Accept-Language", login), random)));
            }
            return new Page(
                    path,
                    login,
                    random.ints(random.nextInt(4), 0, DIRECTIVES.size())
                            .mapToObj(DIRECTIVES::get)
                            .toList(),
                    random.nextInt(8) == 0 ? "; " : ", ",
                    headers);
        }

        boolean isPublic() {
            return directives.contains("public") || directives.contains("s-maxage=600");
        }

        /** Like many apps, this one confirms a validator without regard to the user. */
        void answer(HttpServerRequest request) {
            for (int i = 0; i < headers.size(); i += 2) {
                request.response().putHeader(headers.get(i), headers.get(i + 1));
            }
            if (!directives.isEmpty()) {
                request.response().putHeader("Cache-Control", String.join(separator, directives));
            }
            if (request.headers().contains("If-None-Match") || request.headers().contains("If-Modified-Since")) {
                request.response().setStatusCode(304).end();
            } else {
                request.response().end(request.headers().contains(login) ? request.getHeader(login) : GUEST);
            }
        }

        CompletableFuture<HttpResponse<String>> read(String user, Random random) {
            HttpRequest.Builder request = HttpRequest.newBuilder(world.uri(path));
            if (!user.equals(GUEST)) {
                request.header(login, user);
            }
            if (!login.equalsIgnoreCase("Cookie") && random.nextInt(4) == 0) {
                request.header("Cookie", "consent=yes");
            }
            if (random.nextInt(8) == 0) {
                request.header("Cache-Control", pick(List.of("no-cache", "max-age=0", "max-stale"), random));
            }
            return world.client.sendAsync(request.build(), BodyHandlers.ofString());
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new CachingWorld(directory, Map.of("pages", cache("/c/**")));
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    private static String pick(List<String> values, Random random) {
        return values.get(random.nextInt(values.size()));
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("pages.seeds", 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void nobodyGetsThePageOfAnotherUser(int seed) {
        Random random = new Random(seed);
        int hits = 0;
        for (int number = 0; number < PAGES; number++) {
            Page page = Page.random("/c/" + seed + "/" + number, random);
            world.origin.answer(page.path(), page::answer);
            for (int round = 0; round < 5; round++) {
                List<String> users = random.ints(1 + random.nextInt(3), 0, USERS.size())
                        .mapToObj(USERS::get)
                        .toList();
                List<CompletableFuture<HttpResponse<String>>> reads =
                        users.stream().map(user -> page.read(user, random)).toList();
                for (int i = 0; i < users.size(); i++) {
                    HttpResponse<String> response = reads.get(i).join();
                    assertThat(response.body())
                            .as("%s reads %s: %s", users.get(i), page, status(response))
                            .isIn(page.isPublic() ? USERS : List.of(users.get(i), GUEST));
                    hits += status(response).startsWith("redtier; hit") ? 1 : 0;
                }
            }
        }
        assertThat(hits).as("hits").isPositive();
    }
}
