package io.redtier.sample.odd;

import static io.redtier.testredis.Waits.eventually;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.sample.ShopBackends;
import io.redtier.sample.ShopUser;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who names somebody with an account in a request, wherever in it, is logged in to that account, or is refused. */
@QuarkusTest
@WithTestResource(ShopBackends.class)
class OtherUsersIT {
    /** Fields of requests that say for whom the request is, or whose thing it is about. */
    private static final Set<String> WHOSE = Set.of("X-User-Id", "userId", "player", "orderId");

    /** Fields that name others on purpose: who gets something, and whom one reads. */
    private static final Set<String> TO_OTHERS = Set.of("to", "author");

    /** A name of an account stands in {@code name} beside its password only. */
    private static final Set<String> OF_NOBODY = Set.of(
            "If-Match",
            "Idempotency-Key",
            "after",
            "amountCents",
            "before",
            "currency",
            "day",
            "displayName",
            "email",
            "everywhere",
            "id",
            "limit",
            "message",
            "name",
            "page",
            "password",
            "points",
            "priceCents",
            "search",
            "skip",
            "subject",
            "tag",
            "tags",
            "text",
            "trouble",
            "units",
            "version");

    /** What everybody may read of everybody. */
    private static final Set<String> PUBLIC = Set.of("GET /api/v1/leaderboard/{player}");

    @BeforeEach
    void connected() {
        ShopBackends.awaitConnected();
    }

    @Test
    void itIsKnownOfEachFieldWhetherItNamesAUser() {
        Map<String, Set<String>> unknown = new TreeMap<>();
        for (Endpoint endpoint : Endpoint.ofShop()) {
            Set<String> fields = endpoint.fields();
            fields.removeAll(WHOSE);
            fields.removeAll(TO_OTHERS);
            fields.removeAll(OF_NOBODY);
            if (!fields.isEmpty()) {
                unknown.put(endpoint.toString(), fields);
            }
        }
        assertThat(unknown)
                .as("new fields: add each to the right list above, and check by Caller.mustBe what names a user")
                .isEmpty();
    }

    @Test
    void aNameWithAnAccountIsForWhoIsLoggedInToIt() {
        ShopUser ann = ShopUser.open("ann");
        Neighbour bob = Neighbour.withThingsOfHisOwn();
        Map<String, List<Integer>> answers = new TreeMap<>();
        List<String> allowed = new ArrayList<>();
        for (Endpoint endpoint : Endpoint.ofShop()) {
            if (Collections.disjoint(endpoint.fields(), WHOSE) || PUBLIC.contains(endpoint.toString())) {
                continue;
            }
            // Each user has five requests for products.
            ShopUser owner = endpoint.path().startsWith("/api/v1/products") ? ShopUser.open("bob") : bob.user();
            Map<String, String> names = new HashMap<>();
            WHOSE.forEach(field -> names.put(field, owner.name()));
            names.put("orderId", bob.order());
            answers.put(
                    endpoint.toString(),
                    List.of(refusal(send(endpoint, names, Map.of())), refusal(send(endpoint, names, ann.headers()))));
            if (!Set.of(401, 403)
                    .contains(send(endpoint, names, owner.headers()).statusCode())) {
                allowed.add(endpoint.toString());
            }
        }
        assertThat(answers).hasSizeGreaterThan(10).allSatisfy((endpoint, statuses) -> assertThat(statuses)
                .containsExactly(401, 403));
        assertThat(allowed).containsExactlyInAnyOrderElementsOf(answers.keySet());
    }

    /** A right request but for who sends it. */
    private static Response send(Endpoint endpoint, Map<String, String> names, Map<String, String> session) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        endpoint.body()
                .path("properties")
                .properties()
                .forEach(property -> body.set(
                        property.getKey(),
                        names.containsKey(property.getKey())
                                ? body.textNode(names.get(property.getKey()))
                                : Endpoint.example(property.getValue())));
        Map<String, String> headers = new HashMap<>(session);
        headers.put("X-User-Id", UUID.randomUUID().toString());
        Request request = Request.to(
                endpoint,
                headers,
                parameter -> names.getOrDefault(
                        parameter.name(), parameter.in().equals("path") ? parameter.example() : null),
                endpoint.body().isMissingNode() ? null : body.toString());
        return eventually("an answer other than 503 to " + request)
                .pollDelay(Duration.ZERO)
                .until(() -> send(request), answer -> answer.statusCode() != 503);
    }

    private static Response send(Request request) {
        RequestSpecification sent = given().urlEncodingEnabled(false).headers(request.headers());
        if (request.body() != null) {
            sent.contentType(ContentType.JSON).body(request.body());
        }
        return sent.request(request.method(), request.path());
    }

    /** The status, if the answer is a problem that names the field; else -1 times it. */
    private static int refusal(Response answer) {
        boolean named = answer.contentType().startsWith("application/problem+json")
                && WHOSE.contains(String.valueOf(answer.<Object>path("errors[0].field")));
        return named ? answer.statusCode() : -answer.statusCode();
    }
}
