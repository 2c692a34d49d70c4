package io.redtier.sample;

import static io.redtier.testredis.Programs.assumeInstalled;
import static io.redtier.testredis.Waits.eventually;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.matchesPattern;

import io.quarkus.test.common.ResourceArg;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.sample.database.Database;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;

/** Here a request waits for a connection to PostgreSQL much longer than it may take as a whole. */
@QuarkusTest
@WithTestResource(
        value = ShopBackends.class,
        initArgs = {
            @ResourceArg(name = "shop.answer-time-limit", value = "2s"),
            @ResourceArg(name = "shop.overload-after", value = "1s"),
            @ResourceArg(name = "quarkus.datasource.jdbc.acquisition-timeout", value = "60s")
        })
class AnswerTimeLimitIT {
    /** Half of the time that one of them would take: a busy machine is no fault. */
    private static final Duration SOON = Duration.ofSeconds(30);

    @ConfigProperty(name = "quarkus.thread-pool.max-threads")
    int threads;

    @Inject
    Database database;

    @Inject
    ScheduledExecutorService workers;

    PoolingProxy proxy;

    @Test
    void readinessNeedsNoWorkerThread() {
        ShopBackends.awaitConnected();
        CompletableFuture<Void> end = new CompletableFuture<>();
        try {
            for (int i = 0; i < threads; i++) {
                workers.execute(end::join);
            }
            eventually("the shop is ready").untilAsserted(() -> given().get("/q/health/ready")
                    .then()
                    .statusCode(200)
                    .body("checks.name", hasItem("Graceful Shutdown")));
        } finally {
            end.complete(null);
        }
    }

    @Test
    void anOverloadIsRejectedAndTheShopStaysReady() throws Exception {
        assumeInstalled(PoolingProxy.isInstalled(), "no PgBouncer here; ./redtier test fetches it on Debian");
        ShopBackends.awaitConnected();
        proxy.freeze();
        try {
            AtomicInteger users = new AtomicInteger();
            Function<String, Response> read = path -> given().header("X-User-Id", "crowd-" + users.incrementAndGet())
                    .header("Connection", "close")
                    .get(path);
            eventually("the queue is long").untilAsserted(() -> assertThat(
                            ConcurrentCalls.of(Collections.nCopies(100, "/api/v1/payments/unknown"), read))
                    .anySatisfy(answer -> answer.then()
                            .statusCode(503)
                            .header("Retry-After", "1")
                            .body("title", equalTo("Overloaded"))));

            given().get("/q/health/ready").then().statusCode(200);
        } finally {
            proxy.thaw();
        }
        eventually("the backlog is processed")
                .during(Duration.ofSeconds(2))
                .until(() -> given().get("/q/metrics").asString().contains("uri=\"/overloaded\""));
    }

    @Test
    void whoeverWaitsIsToldInTimeEvenWithoutAThread() throws Exception {
        assumeInstalled(PoolingProxy.isInstalled(), "no PgBouncer here; ./redtier test fetches it on Debian");
        ShopBackends.awaitConnected();
        proxy.freeze();
        try {
            long begun = System.nanoTime();
            List<Response> answers = ConcurrentCalls.of(
                    Collections.nCopies(threads + 8, "{\"message\": \"Is anybody there?\"}"),
                    message -> given().header("X-User-Id", "patient")
                            .header("X-Correlation-Id", "slow")
                            .contentType(ContentType.JSON)
                            .body(message)
                            .post("/api/v1/feed"));
            assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(SOON);
            assertThat(answers).allSatisfy(answer -> answer.then()
                    .statusCode(503)
                    .contentType("application/problem+json")
                    .header("Retry-After", matchesPattern("[1-9]\\d*"))
                    .body("detail", containsString("no answer in time"), "correlationId", equalTo("slow")));
        } finally {
            proxy.thaw();
        }
        // This request queues behind the others, and has the same time limit.
        eventually("the backlog is processed")
                .until(() -> given().get("/api/v1/products").statusCode() == 200);
        assertThat(database.query(
                                "SELECT count(*) AS posts FROM post WHERE author = 'patient'",
                                columns -> columns.getInt("posts"))
                        .get(0))
                .as("done by those that had a thread before they were refused")
                .isLessThanOrEqualTo(threads);
    }
}
