package io.redtier.sample;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.containsStringIgnoringCase;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;

import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.runtime.CacheExplanation;
import io.redtier.runtime.Redtier;
import io.restassured.http.ContentType;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
@WithTestResource(ShopBackends.class)
class ProductSearchIT {
    @Inject
    Redtier redtier;

    @BeforeEach
    void connected() {
        ShopBackends.awaitConnected();
    }

    private static ValidatableResponse find(String parameter, Object value) {
        return given().header("X-User-Id", UUID.randomUUID())
                .queryParam(parameter, value)
                .queryParam("after", 400)
                .get("/api/v1/products")
                .then();
    }

    private static ValidatableResponse put(String path, String body) {
        return given().header("X-User-Id", UUID.randomUUID())
                .contentType(ContentType.JSON)
                .body(body)
                .put("/api/v1/products/" + path)
                .then();
    }

    @Test
    void findsBeginningsOfWordsInAnyOrderWithTheirPricesOfNow() {
        find("search", "match dar")
                .body(
                        "$",
                        hasSize(10),
                        "name",
                        everyItem(containsString("Darjeeling matcha")),
                        "id",
                        everyItem(greaterThan(400)));
        put("401", "{\"name\": \"Darjeeling matcha, best\", \"priceCents\": 4711}")
                .statusCode(200);
        find("search", "match dar").body("priceCents", hasItem(4711));
    }

    @Test
    void cachedSearchesFollowANewNameOrTagImmediately() {
        find("search", "zanzibar").body("$", hasSize(0));
        find("tag", "smoky").body("$", hasSize(0));
        put("511", "{\"name\": \"Zanzibar blend\", \"priceCents\": 900}").statusCode(200);
        put("511/tags", "{\"tags\": [\"smoky\"]}").statusCode(200);
        find("search", "zanzibar").body("id", equalTo(List.of(511)));
        find("tag", "smoky").body("id", equalTo(List.of(511)));
        assertThat(redtier.cache("searches", Object.class)
                        .explain("null|smoky|400|20")
                        .where())
                .isEqualTo(CacheExplanation.Where.REDIS);
        put("511/tags", "{\"tags\": []}").statusCode(200);
        find("tag", "smoky").body("$", hasSize(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"tea' OR 1=1 --", "tea:*|x", "\\", "<script>", "%"})
    void whatIsTypedStaysText(String text) {
        given().header("X-User-Id", UUID.randomUUID())
                .queryParam("search", text)
                .get("/api/v1/products")
                .then()
                .body(
                        text.matches("\\W+") ? "errors[0].field" : "size()",
                        equalTo(text.matches("\\W+") ? "search" : 0));
    }

    @Test
    void findsByTag() {
        put("501/tags", "{\"tags\": [\"유기농\", \"organic\"]}").statusCode(200).body("version", equalTo(2));
        put("502/tags", "{\"tags\": [\"organic\"]}").statusCode(200);
        find("tag", "유기농").body("id", equalTo(List.of(501)), "[0].tags", hasItem("organic"));
        find("tag", "organic").body("id", equalTo(List.of(501, 502)));
        find("tag", "none").body("$", hasSize(0));
        put("501/tags", "{\"tags\": [\"a b\"]}")
                .statusCode(400)
                .body(
                        "errors[0].field",
                        equalTo("tags"),
                        "detail",
                        containsStringIgnoringCase("letters, digits and -"));
        put("999998/tags", "{\"tags\": []}").statusCode(404);
    }
}
