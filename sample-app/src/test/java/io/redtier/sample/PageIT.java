package io.redtier.sample;

import static io.redtier.testredis.Waits.eventually;
import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasItems;

import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.runtime.Redtier;
import io.redtier.testredis.Slow;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the page at / is made of, without a browser. */
@QuarkusTest
@WithTestResource(ShopBackends.class)
class PageIT {
    @Inject
    Redtier redtier;

    @BeforeEach
    void connected() {
        ShopBackends.awaitConnected();
    }

    private static ValidatableResponse cause(String trouble) {
        return given().post("/admin/trouble/" + trouble).then();
    }

    private static ValidatableResponse figures() {
        return given().get("/figures").then().statusCode(200);
    }

    @Test
    void thePageAndItsFilesAreServed() {
        given().get("/")
                .then()
                .statusCode(200)
                .contentType("text/html")
                .header("Content-Security-Policy", containsString("frame-ancestors 'none'"))
                .body(containsString("page/page.js"));
        given().get("/page/page.js").then().statusCode(200).contentType("text/javascript");
    }

    @Test
    void policiesAreNamedWithTheResourceThatDefinesThem() {
        figures()
                .body("policies.name", hasItems("products", "payment", "per-user"))
                .body("policies.policy", hasItems("shop/catalog", "shop/catalog-limits"))
                .body("policies.find { it.name == 'products' }.rule", equalTo("CacheAside, 1h"))
                .body(
                        "policies.find { it.name == 'admin' }.rule",
                        equalTo("0 per 1m, FixedWindow, on /admin/**, except from 127.0.0.0/8"));
    }

    @Test
    @Slow
    void aThousandMissesAtOnceAreOneQuery() {
        cause("stampede").statusCode(200).body("[0].queries", equalTo(1), "[0].sources.hit", greaterThan(900));
        figures().body("instances[0].meters.'redtier.cache.calls'.products.stampede_averted", greaterThan(0f));
    }

    @Test
    void aGreedyUserGetsWhatTheLimitAllows() {
        cause("burst").statusCode(200).body("statuses.'200'", contains(ShopBackends.USER_LIMIT, 1));
        figures().body("instances[0].meters.'redtier.limit.decisions'.per-user.rejected", greaterThan(100f));
    }

    @Test
    void otherInstancesAnswerTheCall() {
        String other = """
                {"instance": "other", "at": 1, "generation": 1, "meters": {"redtier.lock.calls": {"payment": {"acquired": 7}}}}""";
        eventually("the other instance is heard").untilAsserted(() -> {
            redtier.redis("shop/catalog").channel("figures").publish(other);
            figures()
                    .body("instances.instance", hasItem("other"))
                    .body(
                            "instances.find { it.instance == 'other' }.meters.'redtier.lock.calls'.payment.acquired",
                            equalTo(7f));
        });
    }

    @Test
    void othersCauseNoTrouble() {
        cause("fire")
                .statusCode(404)
                .body("detail", containsString("there are: visitors, expire, stampede, burst, pause"));
        given().header("Sec-Fetch-Site", "cross-site")
                .post("/admin/trouble/expire")
                .then()
                .statusCode(403);
    }
}
