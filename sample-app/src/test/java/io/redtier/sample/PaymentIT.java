package io.redtier.sample;

import static io.redtier.testredis.Waits.eventually;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.sample.payment.PaymentTable;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(ShopBackends.class)
class PaymentIT {
    @Inject
    PaymentTable table;

    @BeforeEach
    void connected() {
        ShopBackends.awaitConnected();
    }

    private static Response pay(String body) {
        return given().header("X-User-Id", UUID.randomUUID())
                .contentType(ContentType.JSON)
                .body(body)
                .post("/api/v1/payments");
    }

    private static String order(String id) {
        return "{\"orderId\": \"" + id + "\", \"userId\": \"ann\", \"amountCents\": 900}";
    }

    @Test
    void anOrderIsPaidOnce() {
        pay(order("tea-1"))
                .then()
                .statusCode(201)
                .header("Location", containsString("/api/v1/payments/tea-1"))
                .body("amountCents", equalTo(900));
        pay(order("tea-1"))
                .then()
                .statusCode(409)
                .contentType("application/problem+json")
                .body("detail", containsString("order 'tea-1' was paid at"));
        given().header("X-User-Id", UUID.randomUUID())
                .get("/api/v1/payments/tea-1")
                .then()
                .statusCode(200)
                .body("userId", equalTo("ann"));
    }

    @Test
    void twentyRequestsForOneOrderPayItOnce() throws InterruptedException {
        // More calls than connections: who gets none is told, as by any 503, that nothing was paid, and tries again.
        List<Integer> answers = ConcurrentCalls.of(
                Collections.nCopies(20, order("tea-2")), body -> eventually("an answer other than 503")
                        .until(() -> pay(body).statusCode(), status -> status != 503));
        assertThat(Collections.frequency(answers, 201))
                .as("answers %s", answers)
                .isEqualTo(1);
        assertThat(Collections.frequency(answers, 409))
                .as("answers %s", answers)
                .isEqualTo(19);
    }

    @Test
    void aRepetitionUnderTheSameKeyGetsTheAnswerOfTheFirst() {
        String paidAt =
                pay("key-3", order("tea-3")).then().statusCode(201).extract().path("paidAt");
        pay("key-3", order("tea-3")).then().statusCode(201).body("paidAt", equalTo(paidAt));
        pay("key-4", order("tea-3")).then().statusCode(409);
        pay("key-3", order("tea-3").replace("900", "901")).then().statusCode(409);
        pay("key-3", order("tea-4")).then().statusCode(422).body("detail", containsString("'key-3'"));
        pay("k 3", order("tea-4")).then().statusCode(400).body("errors.field", equalTo(List.of("Idempotency-Key")));
        pay("key-4", order("tea-4")).then().statusCode(201);
    }

    @Test
    void theDatabaseRefusesWhoLostTheLockWithoutKnowing() {
        assertThat(table.claim("tea-5", Long.MAX_VALUE)).isTrue();
        pay(order("tea-5")).then().statusCode(409).body("detail", containsString("is being paid by another request"));
        pay(order("tea-6")).then().statusCode(201);
        assertThat(table.claim("tea-6", 1)).isFalse();
    }

    private static Response pay(String key, String body) {
        return given().header("X-User-Id", UUID.randomUUID())
                .header("Idempotency-Key", key)
                .contentType(ContentType.JSON)
                .body(body)
                .post("/api/v1/payments");
    }

    @Test
    void everyWrongFieldIsTold() {
        pay("{\"orderId\": \"a b\", \"amountCents\": 0}")
                .then()
                .statusCode(400)
                .body(
                        "errors.field",
                        equalTo(List.of("orderId", "userId", "amountCents")),
                        "errors[0].value",
                        equalTo("a b"),
                        "errors[0].remedy",
                        containsString("1 to 64 letters"));
    }
}
