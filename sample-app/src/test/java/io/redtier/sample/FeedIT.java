package io.redtier.sample;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.sample.database.Database;
import io.redtier.testredis.Slow;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(ShopBackends.class)
class FeedIT {
    @Inject
    Database database;

    @BeforeEach
    void connected() {
        ShopBackends.awaitConnected();
    }

    private static RequestSpecification as(String user) {
        return given().header("X-User-Id", user).contentType(ContentType.JSON);
    }

    private static void post(String author, String message) {
        as(author).body(Map.of("message", message)).post("/api/v1/feed").then().statusCode(201);
    }

    private static void follow(String user, String author) {
        as(user).put("/api/v1/feed/authors/" + author).then().statusCode(204);
    }

    private static JsonPath feed(String user, String query) {
        return as(user).get("/api/v1/feed" + query)
                .then()
                .statusCode(200)
                .extract()
                .jsonPath();
    }

    private static List<String> messages(String user) {
        return feed(user, "").getList("posts.message");
    }

    @Test
    void pagesStayAsTheyAreWhileNewPostsComeIn() {
        follow("reader", "writer");
        List<String> expected = new ArrayList<>(
                IntStream.range(0, 22).mapToObj(i -> "post " + i).toList());
        expected.subList(0, 5).forEach(message -> post("writer", message));
        assertThat(messages("reader")).hasSize(5);
        expected.subList(5, 22).forEach(message -> post("writer", message));

        List<String> read = new ArrayList<>();
        Object next = Long.MAX_VALUE;
        while (next != null) {
            JsonPath page = feed("reader", "?before=" + next);
            read.addAll(page.getList("posts.message"));
            next = page.get("next");
            post("writer", "meanwhile");
        }
        Collections.reverse(expected);
        assertThat(read).isEqualTo(expected);
    }

    @Test
    @Slow
    void theNewestThousandAreKept() {
        database.query(
                "INSERT INTO post (author, message) SELECT 'chatty', 'post ' || n FROM generate_series(1, 1010) AS n RETURNING id",
                columns -> 1);
        follow("patient", "chatty");
        assertThat(feed("patient", "?limit=1").getList("posts.message")).containsExactly("post 1010");
        post("chatty", "the last");

        List<String> read = new ArrayList<>();
        Object next = Long.MAX_VALUE;
        while (next != null) {
            JsonPath page = feed("patient", "?limit=100&before=" + next);
            read.addAll(page.getList("posts.message"));
            next = page.get("next");
        }
        assertThat(read).hasSizeBetween(999, 1000).startsWith("the last", "post 1010");
    }

    @Test
    void followingBringsEarlierPostsAndUnfollowingTakesThemAway() {
        post("anna", "<b>hello</b>");
        post("ben", "hi");
        assertThat(messages("carol")).isEmpty();
        follow("carol", "anna");
        follow("carol", "ben");
        assertThat(messages("carol")).containsExactly("hi", "<b>hello</b>");
        as("carol").delete("/api/v1/feed/authors/anna").then().statusCode(204);
        post("anna", "who is there?");
        assertThat(messages("carol")).containsExactly("hi");
    }

    @Test
    void postsOfWhomVeryManyFollowAreLookedUpByWhoReads() {
        post("star", "nobody knows me");
        for (int fan = 0; fan < 3; fan++) {
            follow("fan-" + fan, "star");
        }
        assertThat(messages("fan-0")).containsExactly("nobody knows me");
        post("star", "three fans");
        follow("fan-3", "star");
        post("star", "four fans");
        post("star", "many fans");
        for (int fan = 0; fan < 4; fan++) {
            assertThat(messages("fan-" + fan))
                    .containsExactly("many fans", "four fans", "three fans", "nobody knows me");
        }
        as("fan-3").delete("/api/v1/feed/authors/star").then().statusCode(204);
        assertThat(messages("fan-3")).isEmpty();
    }

    @Test
    void wrongInputIsNamed() {
        as("anna")
                .body(Map.of("message", "a\0b"))
                .post("/api/v1/feed")
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("message"));
        as("anna")
                .get("/api/v1/feed?before=x&limit=101")
                .then()
                .statusCode(400)
                .body("errors.field", equalTo(List.of("limit", "before")));
        given().put("/api/v1/feed/authors/a%20b")
                .then()
                .statusCode(400)
                .body("errors.field", equalTo(List.of("X-User-Id", "author")));
    }
}
