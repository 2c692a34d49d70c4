package io.redtier.quarkus.deployment;

import static io.redtier.testredis.Waits.eventually;
import static io.restassured.RestAssured.given;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.notNullValue;
import static org.hamcrest.Matchers.nullValue;
import static org.hamcrest.Matchers.startsWith;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quarkus.test.QuarkusUnitTest;
import io.redtier.quarkus.deployment.Shop.Part;
import io.redtier.quarkus.deployment.Shop.Tenant;
import io.redtier.runtime.DistributedSemaphore;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.RateLimitedException;
import io.redtier.runtime.Redtier;
import io.redtier.testredis.Waits;
import io.restassured.RestAssured;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Inject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An application that has added the extension, its annotations and a file of policies: no Redis, no other setting. */
class ShopIT {
    @RegisterExtension
    static final QuarkusUnitTest APP = new QuarkusUnitTest()
            .withApplicationRoot(app -> app.addClasses(Shop.class, ShopResource.class)
                    .addAsResource("shop-policies.json", "redtier/policies.json"))
            .overrideConfigKey("quarkus.cache.type", "redtier")
            .overrideConfigKey("quarkus.http.cors.enabled", "true")
            .overrideConfigKey("quarkus.http.cors.origins", "https://shop.example")
            .overrideConfigKey("redtier.command-timeout", "10s")
            .overrideConfigKey("redtier.filter.trusted-proxies", "127.0.0.0/8");

    @Inject
    Redtier redtier;

    @Inject
    Shop shop;

    @Inject
    MeterRegistry meters;

    @BeforeEach
    void connected() {
        eventually("Redis is connected to")
                .until(() -> redtier.health().policyLoaded()
                        && !redtier.health().clusters().containsValue(false));
    }

    @Test
    void thePoliciesAreInForceAndTold() {
        assertThat(shop.documents).first().satisfies(document -> assertThat(document.caches())
                .containsKey("products"));
        SimpleMeterRegistry figures = new SimpleMeterRegistry();
        ((CompositeMeterRegistry) meters).add(figures);
        assertThat(figures.get("redtier.document.generation").gauge().value()).isEqualTo(1);
        given().get("/q/health/ready")
                .then()
                .statusCode(200)
                .body(
                        "checks.find { it.name == 'redtier' }.data.generation", equalTo(1),
                        "checks.find { it.name == 'redtier' }.data.'dev/redis'", equalTo(true));
    }

    @Test
    void anInvalidatedTagDropsTheResultsThatCarryIt() {
        Shop.Tenant tenant = new Shop.Tenant("t");
        List<Runnable> changes = List.of(
                () -> shop.rename("t"), () -> shop.renameLater("t").await().indefinitely());
        for (Runnable change : changes) {
            List<Shop.Product> found = shop.search("t");
            Shop.Part later = shop.searchLater(tenant).await().indefinitely();
            shop.rename("other");
            assertThat(shop.search("t")).isEqualTo(found);
            assertThat(shop.searchLater(tenant).await().indefinitely()).isEqualTo(later);
            change.run();
            assertThat(shop.search("t")).isNotEqualTo(found);
            assertThat(shop.searchLater(tenant).await().indefinitely()).isNotEqualTo(later);
        }
    }

    @Test
    void aFailedMethodInvalidatesItsTags() {
        Exception failure = new Exception("the change was committed");
        CompletableFuture<?> failed = CompletableFuture.failedFuture(failure);
        List<Callable<?>> calls = List.of(
                () -> shop.renameWith("failed", () -> {
                    throw failure;
                }),
                () -> ((CompletableFuture<?>) shop.renameWith("failed", () -> failed)).join(),
                () -> ((Uni<?>) shop.renameWith("failed", () -> Uni.createFrom().failure(failure)))
                        .await()
                        .indefinitely());
        for (Callable<?> call : calls) {
            List<Shop.Product> found = shop.search("failed");
            assertThatThrownBy(call::call).hasMessageContaining("the change was committed");
            assertThat(shop.search("failed")).isNotEqualTo(found);
        }
    }

    @Test
    void aMethodInvalidatesItsTagsAfterItsCallerHasStoppedWaiting() {
        List<Shop.Product> found = shop.search("slow");
        CompletableFuture<String> renamed = new CompletableFuture<>();
        shop.renameWhen(renamed).toCompletableFuture().cancel(false);
        renamed.complete("slow");
        eventually().until(() -> !shop.search("slow").equals(found));
    }

    @Test
    void resultsAreCachedWithTheirTypesUntilTheyAreInvalidated() {
        int before = shop.loads.get();
        assertThat(shop.products("a")).isEqualTo(shop.products("a"));
        assertThat(shop.loads).hasValue(before + 1);
        assertThat(redtier.cache("products", Object.class).explain("a").where().name())
                .isEqualTo("REDIS");
        shop.change("a");
        shop.products("a");
        assertThat(shop.loads).hasValue(before + 2);
        shop.changeAll();
        shop.products("a");
        assertThat(shop.loads).hasValue(before + 3);
    }

    @Test
    void resultsThatComeLaterAreCachedToo() {
        Part first = shop.price("a", 1).await().atMost(Waits.LIMIT);
        assertThat(shop.price("a", 1).await().atMost(Waits.LIMIT)).isEqualTo(first);
        assertThat(shop.price("a", 2).await().atMost(Waits.LIMIT)).isNotEqualTo(first);
        String answer = given().get("/price").asString();
        assertThat(answer).startsWith("price ");
        assertThat(given().get("/price").asString()).isEqualTo(answer);
    }

    @Test
    void cachesAValueThatJsonCannotHold() {
        Shop.Odd first = shop.odd();
        assertThat(shop.odd()).isNotSameAs(first).isInstanceOf(Shop.Odd.class);
        assertThat(redtier.cache("odd", Object.class).explain("()").where().name())
                .isEqualTo("REDIS");
    }

    @Test
    void callsAreCountedByTheirKeyAlsoThoseWhoseResultIsCached() {
        shop.export(new Tenant("a"));
        shop.export(new Tenant("a"));
        assertThatThrownBy(() -> shop.export(new Tenant("a"))).isInstanceOf(RateLimitedException.class);
        assertThat(shop.export(new Tenant("b"))).isEqualTo(new Part(1));
        for (int i = 0; i < 3; i++) {
            assertThat(shop.unlimited()).isEqualTo("done");
        }
    }

    @Test
    void oneAtATimeHasTheLockOfAKey() throws Exception {
        assertThat(shop.order("1", () -> shop.order("2", () -> "both"))).isEqualTo("both");
        assertThat(shop.order("1", () -> shop.order("1", () -> "nested"))).isEqualTo("nested");
        assertThatThrownBy(() -> shop.order("1", () -> shop.orderInAnotherThread("1")))
                .isInstanceOf(LockNotAcquiredException.class);
        assertThat(shop.order("1", () -> "again")).isEqualTo("again");
    }

    @Test
    void aLockIsHeldUntilAResultThatComesLaterIsThere() {
        for (int i = 0; i < 2; i++) {
            assertThat(given().get("/later").asString()).startsWith("null, ").contains("LockNotAcquired");
        }
    }

    @Test
    void requestsAreCountedOnEventLoopsAndElsewhere() {
        for (String path : new String[] {"/shop/blocking", "/shop/reactive"}) {
            for (int left = 1; left >= 0; left--) {
                given().header("X-User-Id", path)
                        .get(path)
                        .then()
                        .statusCode(200)
                        .header("RateLimit-Policy", "\"per-user\";q=2;w=3600")
                        .header("RateLimit", startsWith("\"per-user\";r=" + left))
                        .header("Retry-After", nullValue());
            }
            given().header("X-User-Id", path)
                    .header("Origin", "https://shop.example")
                    .get(path)
                    .then()
                    .statusCode(429)
                    .header("Access-Control-Allow-Origin", "https://shop.example")
                    .contentType("application/problem+json")
                    .header("RateLimit", startsWith("\"per-user\";r=0"))
                    .header("Retry-After", matchesPattern("[1-9]\\d*"))
                    .body(
                            "type", equalTo("urn:redtier:problem:rate-limited"),
                            "limit", equalTo("per-user"),
                            "retryAfterSeconds", notNullValue());
            given().header("X-User-Id", path)
                    .header("X-Forwarded-For", "203.0.113.7")
                    .get(path)
                    .then()
                    .statusCode(200);
        }
        given().get("/price").then().header("RateLimit", nullValue());
    }

    @Test
    void requestsAreCountedByAVerifiedClaim() {
        // Signed for the key in shop-policies.json, with the subject ann.
        String content =
                "eyJhbGciOiJFZERTQSJ9.eyJpc3MiOiJ0ZXN0IiwiYXVkIjoic2hvcCIsInN1YiI6ImFubiIsImV4cCI6OTk5OTk5OTk5OX0";
        String token =
                content + ".bEvLOFKKM3orVtudvZH6SmVb9Vg-KsFh6AQhkF7GM1aGJgHvlG0zyXajwJbqx13_1Ym5wJcZxsgwp9ARXIaSAA";

        given().header("X-Token", content + ".")
                .get("/price")
                .then()
                .statusCode(401)
                .header("WWW-Authenticate", "Bearer");
        given().header("X-Token", token).get("/price").then().statusCode(200);
        given().header("X-Token", token).get("/price").then().statusCode(429).body("limit", equalTo("per-subject"));
    }

    @Test
    void whatMethodsRefuseIsToldAsAProblem() {
        given().get("/export").then().statusCode(200);
        given().get("/export").then().statusCode(200);
        given().get("/export")
                .then()
                .statusCode(429)
                .contentType("application/problem+json")
                .header("RateLimit", startsWith("\"exports\";r=0"))
                .header("Retry-After", matchesPattern("[1-9]\\d*"))
                .body("limit", equalTo("exports"));
        given().get("/order")
                .then()
                .statusCode(409)
                .contentType("application/problem+json")
                .body("type", equalTo("urn:redtier:problem:locked"), "status", equalTo(409));
    }

    @Test
    void releasesThePermitOfAStreamThatTheClientLeaves() throws IOException {
        DistributedSemaphore running = redtier.semaphore("running");
        try (Socket client = new Socket("localhost", RestAssured.port)) {
            client.setSoTimeout(60_000);
            client.getOutputStream().write("GET /chat/stream HTTP/1.1\r\nHost: shop\r\n\r\n".getBytes(UTF_8));
            var response = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
            assertThat(response.lines().anyMatch("data:first"::equals)).isTrue();
            assertThat(running.availablePermits("all")).isZero();
        }
        eventually().until(() -> running.availablePermits("all"), value -> value == 1);
    }

    @Test
    void releasesPermitsAndChargesCosts() {
        var response = given().get("/chat");
        assertThat(response.asString()).isEqualTo("free 0");
        assertThat(response.header("X-Cost")).isNull();
        eventually().untilAsserted(() -> {
            assertThat(redtier.semaphore("running").availablePermits("all")).isEqualTo(1);
            assertThat(redtier.limiter().explain("tokens", "all").now().remaining())
                    .isEqualTo(60);
        });
    }

    @Test
    void onlyALimitThatNamesAProbeCountsIt() {
        for (int status : new int[] {200, 429}) {
            given().header("X-Flood", "1")
                    .header("X-User-Id", "flood")
                    .get("/shop/blocking")
                    .then()
                    .statusCode(status);
            given().header("X-Flood", "1").get("/q/health/live").then().statusCode(200);
            given().get("/q/health/started").then().statusCode(status);
        }
    }

    @Test
    void onlyFailedLoginsStayCounted() {
        for (int status : new int[] {200, 200, 401}) {
            eventually().until(() -> given().get("/login/" + status).statusCode(), code -> code == status);
        }
        given().get("/login/200").then().statusCode(429);
    }
}
