package io.redtier.sample;

import static io.redtier.testredis.Waits.eventually;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.runtime.BatchWriter.Change;
import io.redtier.sample.product.engagement.ViewTable;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(ShopBackends.class)
class EngagementIT {
    @Inject
    ViewTable views;

    @BeforeEach
    void connected() {
        ShopBackends.awaitConnected();
    }

    private static RequestSpecification as(Object user) {
        return given().header("X-User-Id", user);
    }

    @Test
    void viewsAreCountedAtOnceAndWrittenLater() throws InterruptedException {
        views.save(List.of(new Change<>("701", 1000L, 1)));
        List<Integer> answers = ConcurrentCalls.of(Collections.nCopies(30, 701), product -> as(UUID.randomUUID())
                .post("/api/v1/products/" + product + "/views")
                .statusCode());
        int count = as(UUID.randomUUID())
                .post("/api/v1/products/701/views")
                .then()
                .statusCode(200)
                .extract()
                .path("views");
        // Of a call that was refused it is not known whether it counted.
        assertThat(count).isBetween(1001 + Collections.frequency(answers, 200), 1031);
        as(UUID.randomUUID()).get("/api/v1/products/701/views").then().body("views", equalTo(count));
        eventually("the database has them").until(() -> views.views(701), value -> value == count);
    }

    @Test
    void whatAUserViewedLastComesFirstAndOnce() {
        for (int product : new int[] {711, 712, 711}) {
            as("viewer").post("/api/v1/products/" + product + "/views").then().statusCode(200);
        }
        as("viewer")
                .get("/api/v1/products/recently-viewed")
                .then()
                .statusCode(200)
                .body("id", equalTo(List.of(711, 712)));
        as("a b")
                .get("/api/v1/products/recently-viewed")
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("X-User-Id"));
    }

    @Test
    void aUserLikesAProductOnceHoweverOftenItIsSaid() {
        for (int i = 0; i < 2; i++) {
            as("fan").put("/api/v1/products/721/likes").then().body("likes", equalTo(1), "liked", equalTo(true));
        }
        as("other").get("/api/v1/products/721/likes").then().body("likes", equalTo(1), "liked", equalTo(false));
        as("fan").delete("/api/v1/products/721/likes").then().body("likes", equalTo(0), "liked", equalTo(false));
        assertThat(as("fan").put("/api/v1/products/999998/likes").statusCode()).isEqualTo(404);
    }
}
