package io.redtier.sample;

import static io.redtier.testredis.Waits.eventually;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.not;

import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.runtime.Redtier;
import jakarta.inject.Inject;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(ShopBackends.class)
class TelemetryIT {
    TraceReceiver traces;

    @Inject
    Redtier redtier;

    @BeforeEach
    void connected() {
        ShopBackends.awaitConnected();
    }

    @Test
    void aRequestKeepsItsIdInHeadersAndProblems() {
        given().header("X-Correlation-Id", "order-7")
                .get("/nothing")
                .then()
                .statusCode(404)
                .header("X-Correlation-Id", "order-7")
                .body("correlationId", equalTo("order-7"));
        String replaced = given().header("X-User-Id", UUID.randomUUID())
                .header("X-Correlation-Id", "a b")
                .get("/api/v1/products/tea")
                .then()
                .statusCode(400)
                .header("X-Correlation-Id", not(equalTo("a b")))
                .extract()
                .header("X-Correlation-Id");
        assertThat(UUID.fromString(replaced)).isNotNull();
    }

    @Test
    void tracesTellOfCacheLimitAndDatabase() {
        String user = UUID.randomUUID().toString();
        redtier.cache("products", Object.class).invalidate("80");
        traces.forget();
        for (String source : new String[] {"miss", "hit"}) {
            given().header("X-User-Id", user).get("/api/v1/products/80").then().header("X-Cache", source);
        }
        eventually("the traces are sent").untilAsserted(() -> assertThat(traces.received())
                .contains(
                        "GET /api/v1/products/{id}",
                        "shop.cache",
                        "hit",
                        "miss",
                        "shop.limit",
                        "per-user",
                        "cache get products",
                        "cache load products",
                        "redtier.limit.result",
                        "SELECT"));
    }
}
