package io.redtier.sample;

import static io.redtier.testredis.Waits.eventually;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(ShopBackends.class)
class StockIT {
    private static final int BUYERS = 200;
    private static final int UNITS = 50;

    @BeforeEach
    void connected() {
        ShopBackends.awaitConnected();
    }

    private static RequestSpecification units(long units) {
        return given().header("X-User-Id", UUID.randomUUID())
                .contentType(ContentType.JSON)
                .body("{\"units\": " + units + "}");
    }

    private static Response buy(long product, long units) {
        return units(units).post("/api/v1/products/" + product + "/stock");
    }

    private static int left(long product) {
        return given().header("X-User-Id", UUID.randomUUID())
                .get("/api/v1/products/" + product + "/stock")
                .then()
                .statusCode(200)
                .extract()
                .path("units");
    }

    @Test
    void of200BuyersAtOnceAsManyGetOneAsThereAre() throws InterruptedException {
        units(UNITS).put("/api/v1/products/601/stock").then().statusCode(200);
        // Who is told that a backend is busy has bought nothing, and tries again.
        List<Integer> answers =
                ConcurrentCalls.of(Collections.nCopies(BUYERS, 601L), product -> eventually("an answer other than 503")
                        .until(() -> buy(product, 1).statusCode(), status -> status != 503));
        int sold = Collections.frequency(answers, 200);
        assertThat(sold + Collections.frequency(answers, 409))
                .as("answers %s", answers)
                .isEqualTo(BUYERS);
        assertThat(left(601)).isEqualTo(UNITS - sold).isNotNegative();
        // What a request that failed had reserved is there for the next buyer.
        while (buy(601, 1).statusCode() == 200) {
            sold++;
        }
        assertThat(sold).isEqualTo(UNITS);
    }

    @Test
    void takesAllThatIsWantedOrNothing() {
        assertThat(left(602)).isEqualTo(100);
        buy(602, 98).then().statusCode(200).body("units", equalTo(2));
        buy(602, 3)
                .then()
                .statusCode(409)
                .contentType("application/problem+json")
                .body("detail", containsString("fewer than 3 of product 602"));
        assertThat(left(602)).isEqualTo(2);
        units(7).put("/api/v1/products/602/stock").then().statusCode(200);
        buy(602, 3).then().statusCode(200).body("units", equalTo(4));
        buy(602, 0).then().statusCode(400).body("errors[0].field", equalTo("units"));
        buy(999_998, 1).then().statusCode(404);
    }
}
