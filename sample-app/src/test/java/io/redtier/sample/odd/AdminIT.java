package io.redtier.sample.odd;

import static io.redtier.testredis.Waits.eventually;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;

import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.sample.PolicyFiles;
import io.redtier.sample.RedisServer;
import io.redtier.sample.ShopBackends;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code /admin} without a password: for networks that a limit leaves open, such as this machine. */
@QuarkusTest
@WithTestResource(ShopBackends.class)
class AdminIT {
    private static final String ELSEWHERE = "203.0.113.9";

    PolicyFiles files;
    RedisServer redis;

    @BeforeEach
    void connected() {
        ShopBackends.awaitConnected();
    }

    private static Response send(Endpoint endpoint, String address) {
        Request request = Request.to(endpoint, Map.of(), Endpoint.Parameter::example, "{}");
        return given().header("X-Forwarded-For", address)
                .contentType(ContentType.JSON)
                .body(request.body())
                .request(request.method(), request.path());
    }

    @Test
    void strangersAreRefusedAtEachEndpoint() {
        List<Endpoint> endpoints = Endpoint.ofShop().stream()
                .filter(endpoint -> endpoint.path().startsWith("/admin"))
                .toList();
        assertThat(endpoints)
                .extracting(Endpoint::toString)
                .contains("PUT /admin/prices", "POST /admin/campaigns", "POST /admin/trouble/{trouble}");
        for (Endpoint endpoint : endpoints) {
            Response answer = send(endpoint, ELSEWHERE);
            assertThat(answer.statusCode()).as("%s", endpoint).isEqualTo(403);
            assertThat(answer.contentType()).as("%s", endpoint).startsWith("application/problem+json");
        }
    }

    @Test
    void whereNoLimitClosesItNobodyMay() {
        given().get("/admin/prices").then().statusCode(200);
        files.publishWithoutAdminLimit(2, redis.port());
        try {
            awaitStatus(403);
            given().get("/admin/campaigns/backlog")
                    .then()
                    .statusCode(403)
                    .contentType("application/problem+json")
                    .body("detail", containsString("set SHOP_ADMIN_PASSWORD"));
        } finally {
            files.publish(3, redis.port(), ShopBackends.USER_LIMIT);
        }
        awaitStatus(200);
    }

    private static void awaitStatus(int status) {
        eventually("/admin answers " + status)
                .until(() -> given().get("/admin/prices").statusCode() == status);
    }

    @Test
    void pagesOfOtherSitesChangeNothing() {
        String retry = "/admin/campaigns/dead-letters/none/retry";
        given().header("Sec-Fetch-Site", "cross-site").post(retry).then().statusCode(403);
        given().header("Sec-Fetch-Site", "same-origin").post(retry).then().statusCode(404);
    }
}
