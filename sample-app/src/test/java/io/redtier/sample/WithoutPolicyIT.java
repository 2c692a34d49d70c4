package io.redtier.sample;

import static io.redtier.testredis.Waits.eventually;
import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;
import static org.hamcrest.Matchers.startsWith;

import io.quarkus.test.common.ResourceArg;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.runtime.BatchWriter.Change;
import io.redtier.runtime.CacheExplanation.Where;
import io.redtier.runtime.Redtier;
import io.redtier.sample.product.Product;
import io.redtier.sample.product.engagement.ViewTable;
import io.restassured.http.ContentType;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(
        value = ShopBackends.class,
        initArgs = {
            @ResourceArg(name = "published", value = "false"),
            @ResourceArg(name = "shop.admin-password", value = WithoutPolicyIT.PASSWORD)
        })
class WithoutPolicyIT {
    static final String PASSWORD = "f\u00fcr den Laden";

    PolicyFiles files;
    RedisServer redis;

    @Inject
    Redtier redtier;

    @Inject
    ViewTable views;

    @Test
    void runsWithoutADocumentTakesItWhenItAppearsAndFollowsItsChanges() {
        for (int i = 0; i < 2; i++) {
            given().get("/api/v1/products/1")
                    .then()
                    .statusCode(200)
                    .header("X-Cache", "bypass")
                    .header("RateLimit", nullValue());
        }
        given().contentType(ContentType.JSON)
                .body("{\"orderId\": \"o-1\", \"userId\": \"ann\", \"amountCents\": 1}")
                .post("/api/v1/payments")
                .then()
                .statusCode(503)
                .body("detail", containsString("lock \"payment\""));
        given().get("/api/v1/policy").then().body("loaded", equalTo(false), "generation", equalTo(0));
        given().get("/api/v1/leaderboard").then().statusCode(503).body("detail", containsString("CachePolicy"));
        given().header("X-User-Id", "ann").get("/api/v1/feed").then().statusCode(200);
        views.save(List.of(new Change<>("5", 9L, 1)));
        onlyWhoKnowsThePasswordIsAnAdmin();

        files.publish(7, redis.port(), 3);
        awaitGeneration(7);
        ShopBackends.awaitConnected();
        eventually("what is viewed most is cached before anybody reads it")
                .until(() ->
                        redtier.cache("products", Product.class).explain("5").where() == Where.REDIS);
        onlyWhoKnowsThePasswordIsAnAdmin();
        quotaOf("ann").header("RateLimit-Policy", containsString("q=3;"));
        given().get("/api/v1/products/1").then().header("X-Cache", "miss");
        given().get("/api/v1/products/1").then().header("X-Cache", "hit");

        files.publish(8, redis.port(), 9);
        awaitGeneration(8);
        quotaOf("ann").header("RateLimit-Policy", containsString("q=9;")).header("RateLimit", containsString("r=7;"));
    }

    private static void onlyWhoKnowsThePasswordIsAnAdmin() {
        given().get("/admin/prices")
                .then()
                .statusCode(401)
                .contentType("application/problem+json")
                .header("WWW-Authenticate", startsWith("Basic "));
        for (String wrong : List.of("", "guessed")) {
            given().header("Authorization", basic("admin:" + wrong))
                    .get("/admin/prices")
                    .then()
                    .statusCode(401);
        }
        given().header("Authorization", basic("admin:" + PASSWORD))
                .get("/admin/prices")
                .then()
                .statusCode(200);
    }

    private static String basic(String credentials) {
        return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
    }

    private static io.restassured.response.ValidatableResponse quotaOf(String user) {
        return given().header("X-User-Id", user).get("/api/v1/products/2").then();
    }

    private static void awaitGeneration(int generation) {
        eventually("document " + generation + " in force")
                .untilAsserted(() -> given().get("/api/v1/policy").then().body("generation", equalTo(generation)));
    }
}
