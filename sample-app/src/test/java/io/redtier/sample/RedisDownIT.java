package io.redtier.sample;

import static io.redtier.testredis.Waits.eventually;
import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.matchesPattern;

import io.quarkus.test.common.ResourceArg;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(value = ShopBackends.class, initArgs = @ResourceArg(name = ShopBackends.IMPATIENT, value = "true"))
class RedisDownIT {
    RedisServer redis;
    PolicyFiles files;

    private static Response get(int id) {
        return given().header("X-User-Id", UUID.randomUUID()).get("/api/v1/products/" + id);
    }

    private static Response pay(String order) {
        return given().header("X-User-Id", UUID.randomUUID())
                .contentType(ContentType.JSON)
                .body("{\"orderId\": \"" + order + "\", \"userId\": \"ann\", \"amountCents\": 1}")
                .post("/api/v1/payments");
    }

    private static RequestSpecification buyer() {
        return given().header("X-User-Id", "cid").contentType(ContentType.JSON);
    }

    @BeforeEach
    void crash() {
        get(50).then().statusCode(200);
        redis.kill();
    }

    @AfterEach
    void repair() {
        redis.restart();
        eventually("the cache works again").until(() -> get(51).header("X-Cache"), "hit"::equals);
        eventually("payments work again")
                .until(() -> pay(UUID.randomUUID().toString()).statusCode() == 201);
    }

    @Test
    void readsGoOnUncachedAndUncountedAndPaymentsAreRefused() {
        for (int id = 50; id < 60; id++) {
            get(id).then().statusCode(200).header("X-Cache", "bypass").body("cached", equalTo(false));
        }
        given().header("X-User-Id", "ann")
                .contentType(ContentType.JSON)
                .body("{\"name\": \"Changed without Redis\", \"priceCents\": 1}")
                .put("/api/v1/products/60")
                .then()
                .statusCode(200);
        pay("without-redis")
                .then()
                .statusCode(503)
                .contentType("application/problem+json")
                .header("Retry-After", matchesPattern("[1-9]\\d*"))
                .body("detail", containsString("nothing was paid"));
        given().get("/q/health/ready").then().statusCode(200);
    }

    @Test
    void whatTheDatabaseHasGoesOnAndWhatOnlyRedisHasIsRefused() {
        buyer().body("{\"units\": 100}")
                .post("/api/v1/products/62/stock")
                .then()
                .statusCode(200)
                .body("units", equalTo(0));
        buyer().body("{\"units\": 1}").post("/api/v1/products/62/stock").then().statusCode(409);
        buyer().get("/api/v1/products?search=Assam").then().statusCode(200).body("size()", equalTo(20));
        buyer().put("/api/v1/feed/authors/dora").then().statusCode(204);
        given().header("X-User-Id", "dora")
                .contentType(ContentType.JSON)
                .body("{\"message\": \"Redis is down\"}")
                .post("/api/v1/feed")
                .then()
                .statusCode(201);
        buyer().get("/api/v1/feed").then().statusCode(200).body("posts.message", hasItem("Redis is down"));

        buyer().put("/api/v1/products/62/likes")
                .then()
                .statusCode(503)
                .header("Retry-After", matchesPattern("[1-9]\\d*"));
        buyer().post("/api/v1/products/62/views").then().statusCode(503);
        buyer().get("/api/v1/leaderboard").then().statusCode(503);
        buyer().post("/api/v1/visits").then().statusCode(503);
    }

    @Test
    void aPolicyMayHaveReadsFailInsteadButNeverAWriteThatWasDone() {
        files.publish(2, redis.port(), ShopBackends.USER_LIMIT, "Fail");
        try {
            eventually("the policy is in force").until(() -> get(61).statusCode(), code -> code == 503);
            get(61).then()
                    .contentType("application/problem+json")
                    .header("Retry-After", matchesPattern("[1-9]\\d*"))
                    .body("detail", containsString("cache cannot be reached"));
            given().header("X-User-Id", "ben")
                    .contentType(ContentType.JSON)
                    .body("{\"name\": \"Changed without Redis\", \"priceCents\": 1}")
                    .put("/api/v1/products/61")
                    .then()
                    .statusCode(200);
        } finally {
            files.publish(3, redis.port(), ShopBackends.USER_LIMIT);
        }
        eventually("reads go on again").until(() -> get(61).statusCode(), code -> code == 200);
    }
}
