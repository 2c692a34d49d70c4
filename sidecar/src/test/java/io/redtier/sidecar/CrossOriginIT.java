package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.When;
import io.redtier.runtime.document.Workload;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** CORS headers of responses that the sidecar gives in place of the app. */
@Timeout(300)
class CrossOriginIT {
    private static final String SHOP = "https://shop.example";
    private static final String BLOG = "https://blog.example";
    private static final String ALLOWED = "Access-Control-Allow-Origin";

    private static CachingWorld world;

    /** Each test has a path of its own, on which each client has one request. */
    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        Map<String, LimitEntry> limits = new HashMap<>();
        for (String name : List.of("known", "unknown", "simple", "open")) {
            limits.put(name, SidecarIT.limit(name, 1, 429, new When(List.of("/" + name + "/**"), List.of())));
        }
        limits.put("closed", SidecarIT.limit("closed", 0, 403, new When(List.of("/admin"), List.of())));
        world = new CachingWorld(directory, Map.of("own", CachingWorld.cache("/own/cached")), limits);
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    /** As an app does that lets one shop alone read its answers. */
    private static void answer(HttpServerRequest request) {
        if (SHOP.equals(request.getHeader("Origin"))) {
            request.response()
                    .putHeader(ALLOWED, SHOP)
                    .putHeader("Access-Control-Allow-Credentials", "true")
                    .putHeader("Vary", "Origin");
            if (!request.method().name().equals("OPTIONS")) {
                request.response().putHeader("Access-Control-Expose-Headers", "Retry-After");
            }
        }
        request.response().end();
    }

    @Test
    void rejectionsHaveTheCorsHeadersOfTheApp() throws Exception {
        world.origin.answer("/known/a", CrossOriginIT::answer);
        assertThat(world.get("/known/a", "Origin", SHOP).statusCode()).isEqualTo(200);

        HttpResponse<String> rejected = world.get("/known/a", "Origin", SHOP);
        assertThat(rejected.statusCode()).isEqualTo(429);
        assertThat(rejected.headers().allValues(ALLOWED)).containsExactly(SHOP);
        assertThat(rejected.headers().firstValue("Access-Control-Allow-Credentials"))
                .contains("true");
        assertThat(rejected.headers().firstValue("Access-Control-Expose-Headers"))
                .contains("Retry-After");
        assertThat(rejected.headers().firstValue("Vary")).contains("Origin");
        assertThat(world.origin.asked("/known/a")).as("nobody was asked again").isEqualTo(1);

        assertThat(world.get("/known/a", "Origin", BLOG).headers().firstValue(ALLOWED))
                .as("another origin")
                .isEmpty();
        assertThat(world.get("/known/a").headers().firstValue(ALLOWED))
                .as("no origin")
                .isEmpty();
    }

    /** As when another pod has served all that the limit allows. */
    @Test
    void unknownCorsHeadersAreFetchedByPreflight() throws Exception {
        world.origin.answer("/unknown/first", request -> request.response().end());
        world.origin.answer("/unknown/a", CrossOriginIT::answer);
        assertThat(world.get("/unknown/first").statusCode()).isEqualTo(200);

        for (int i = 0; i < 3; i++) {
            HttpResponse<String> rejected = world.get("/unknown/a", "Origin", SHOP);
            assertThat(rejected.statusCode()).isEqualTo(429);
            assertThat(rejected.headers().firstValue(ALLOWED)).contains(SHOP);
        }
        assertThat(world.origin.asked("/unknown/a")).as("once, for all of them").isEqualTo(1);
        assertThat(world.get("/unknown/a", "Origin", BLOG).headers().firstValue(ALLOWED))
                .isEmpty();
        assertThat(world.get("/admin", "Origin", SHOP).statusCode()).isEqualTo(403);
        assertThat(world.origin.asked("/admin"))
                .as("what is closed hears of nobody")
                .isZero();
    }

    @Test
    void corsHeadersOfOtherResponsesReplaceAFailedPreflight() throws Exception {
        world.origin.answer("/simple/1", ALLOWED, "*");
        assertThat(world.get("/simple/1", "Origin", BLOG).statusCode()).isEqualTo(200);
        HttpResponse<String> rejected = world.get("/simple/2", "Origin", BLOG);
        assertThat(rejected.statusCode()).isEqualTo(429);
        assertThat(rejected.headers().firstValue(ALLOWED)).contains("*");
    }

    @Test
    void otherErrorsHaveCorsHeadersToo() throws Exception {
        world.origin.answer("/own/a", CrossOriginIT::answer);
        assertThat(world.get("/own/a", "Origin", SHOP).statusCode()).isEqualTo(200);
        world.origin.answer("/own/a", request -> request.connection().close());
        world.origin.answer(
                "/own/theirs", request -> request.response().setStatusCode(502).end());

        Map<String, Integer> answers = Map.of("/own/%2F..", 400, "/own/a", 502, "/own/cached", 504);
        for (Map.Entry<String, Integer> answer : answers.entrySet()) {
            HttpResponse<String> own = world.get(answer.getKey(), "Origin", SHOP, "Cache-Control", "only-if-cached");
            assertThat(own.statusCode()).as(answer.getKey()).isEqualTo(answer.getValue());
            assertThat(own.headers().allValues(ALLOWED)).as(answer.getKey()).containsExactly(SHOP);
            assertThat(world.get(answer.getKey(), "Origin", BLOG).headers().firstValue(ALLOWED))
                    .as(answer.getKey())
                    .isEmpty();
        }
        HttpResponse<String> theirs = world.get("/own/theirs", "Origin", SHOP);
        assertThat(theirs.statusCode()).isEqualTo(502);
        assertThat(theirs.headers().firstValue(ALLOWED))
                .as("the app's own answer says what it says")
                .isEmpty();
    }

    @Test
    void preflightsAreNotCounted() throws Exception {
        world.origin.answer("/open/a", CrossOriginIT::answer);
        world.origin.answer("/admin", CrossOriginIT::answer);
        String[] preflight = {"Origin", SHOP, "Access-Control-Request-Method", "GET"};
        for (int i = 0; i < 5; i++) {
            HttpResponse<String> answer = world.send("OPTIONS", "/open/a", preflight);
            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.headers().firstValue(ALLOWED)).contains(SHOP);
            assertThat(answer.headers().firstValue("RateLimit")).isEmpty();
        }
        HttpResponse<String> within = world.get("/open/a", "Origin", SHOP);
        assertThat(within.statusCode()).isEqualTo(200);
        assertThat(within.headers().firstValue("RateLimit").orElseThrow()).matches("\"open\";r=0;t=(\\d+);a=0;w=\\1");
        assertThat(world.send("OPTIONS", "/open/a").statusCode())
                .as("one that no browser sent")
                .isEqualTo(429);
        assertThat(world.send("OPTIONS", "/admin", preflight).statusCode())
                .as("a closed path stays closed")
                .isEqualTo(403);
    }

    @Test
    void untrustedProxiesAreReported() throws Exception {
        world.get("/x", "X-Forwarded-For", "198.51.100.7");
        world.get("/x", "X-Forwarded-For", "198.51.100.7, 198.51.100.8");
        // So that it is told at once.
        world.change("pages", CachingWorld.cache("/pages/*"));
        try (Jedis redis = new Jedis(world.redis.host(), 6379)) {
            String key = KeySchema.reportsKey(new Workload("shop", "Deployment", "hello"));
            eventually("the report names it").until(() -> redis.hvals(key).stream()
                    .flatMap(report -> InstanceReport.read(report).stream())
                    .anyMatch(report -> report.untrustedProxies().equals(List.of("127.0.0.1"))));
        }
    }
}
