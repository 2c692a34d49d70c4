package io.redtier.sample.odd;

import static io.redtier.testredis.Programs.assumeInstalled;
import static io.redtier.testredis.Waits.eventually;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.sample.ConcurrentCalls;
import io.redtier.sample.ExtendedPoolTimeout;
import io.redtier.sample.PoolingProxy;
import io.redtier.sample.RedisServer;
import io.redtier.sample.ShopBackends;
import io.redtier.sample.ShopUser;
import io.redtier.testredis.Slow;
import io.restassured.response.Response;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks the table of README.md that says whether each endpoint works without Redis, and without PostgreSQL. */
@QuarkusTest
@WithTestResource(
        value = ShopBackends.class,
        initArgs = @io.quarkus.test.common.ResourceArg(name = ShopBackends.IMPATIENT, value = "true"))
@Slow
class OutagesIT {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (`[A-Z]+ /.*`) \\| (.+?) \\| (.+?) \\|$");
    private static final String WORKS = "works";
    private static final String FRIEND = "customer-1";

    /** After it nobody is logged in any more. */
    private static final String LOGOUT = "DELETE /api/v1/session";

    /** Right requests may find that there is nothing, that it is done already, or that there is a newer version. */
    private static final Set<Integer> ANSWERED = Set.of(200, 201, 202, 204, 404, 409, 412);

    /** With the default upgrade to HTTP/2, concurrent requests would share a connection, and fail together if it closes. */
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final AtomicInteger addresses = new AtomicInteger();

    @TestHTTPResource("/")
    URI shop;

    RedisServer redis;
    PoolingProxy proxy;

    private final String guest = "guest-" + UUID.randomUUID();
    private Neighbour ann;
    private String campaign;

    /** The shop has been in use: what it has cached by then goes on. */
    @BeforeEach
    void settleIn() {
        ShopBackends.awaitConnected();
        try (var timeout = new ExtendedPoolTimeout()) {
            useTheShop();
        }
    }

    private void useTheShop() {
        ann = Neighbour.withThingsOfHisOwn();
        campaign = sent(ShopUser.anybody()
                        .body(Map.of("subject", "Tea", "text", "Hello"))
                        .post("/admin/campaigns"))
                .path("id")
                .toString();
        sent(ShopUser.anybody()
                .body(Map.of("orderId", guest, "userId", guest, "amountCents", 900))
                .post("/api/v1/payments"));
        sent(ann.user().requestAs(ann.name()).post("/api/v1/products/7/views"));
        sent(ann.user().requestAs(ann.name()).post("/api/v1/visits"));
        sent(ann.user().requestAs(ann.name()).get("/api/v1/feed"));
        ann.user()
                .request()
                .body(Map.of("to", FRIEND, "points", 1))
                .post("/api/v1/points/transfers")
                .then()
                .statusCode(409);
    }

    private static Response sent(Response answer) {
        assertThat(answer.statusCode()).as(answer::asString).isLessThan(300);
        return answer;
    }

    @Test
    void withoutRedis() throws Exception {
        redis.kill();
        try {
            // Nobody is logged in then.
            assertThat(answers(stated(2), guest, guest)).isEqualTo(stated(2));
        } finally {
            redis.restart();
        }
    }

    @Test
    void withoutPostgresql() throws Exception {
        assumeInstalled(PoolingProxy.isInstalled(), "no PgBouncer here; ./redtier test fetches it on Debian");
        proxy.kill();
        try {
            assertThat(answers(stated(3), ann.name(), ann.order())).isEqualTo(stated(3));
        } finally {
            proxy.restart();
        }
    }

    @Test
    void withBothStandingStill() throws Exception {
        assumeInstalled(PoolingProxy.isInstalled(), "no PgBouncer here; ./redtier test fetches it on Debian");
        redis.freeze();
        proxy.freeze();
        Map<String, String> answers;
        try {
            answers = answers(Map.of(), guest, guest);
            given().get("/q/health/live").then().statusCode(200);
        } finally {
            redis.thaw();
            proxy.thaw();
        }
        assertThat(answers).as("nobody waits for a minute").allSatisfy((endpoint, answer) -> assertThat(answer)
                .isIn(WORKS, "503"));
        assertThat(answers).containsEntry("GET /api/v1/leaderboard", "503").containsEntry("GET /api/v1/feed", "503");
    }

    /** What a column of the table says, by endpoint. */
    private static Map<String, String> stated(int column) throws IOException {
        Map<String, String> stated = new TreeMap<>();
        ROW.matcher(Files.readString(Path.of("README.md"))).results().forEach(row -> {
            for (String endpoint : row.group(1).replace("`", "").split(", ", -1)) {
                stated.put(endpoint, row.group(column));
            }
        });
        return stated;
    }

    /**
     * What each endpoint does now for a user who has paid an order.
     *
     * @param stated what it is to do; those that are to go on are asked until they do
     */
    private Map<String, String> answers(Map<String, String> stated, String user, String order) throws Exception {
        List<Endpoint> endpoints = Endpoint.ofShop().stream()
                .filter(endpoint -> !endpoint.path().startsWith("/admin/trouble")
                        && !endpoint.toString().equals(LOGOUT))
                .toList();
        List<String> found = ConcurrentCalls.of(endpoints, endpoint -> {
            Request request = request(endpoint, user, order);
            // Where it is to go on, that a server is busy for a moment is another matter.
            return WORKS.equals(stated.get(endpoint.toString()))
                    ? eventually("an answer other than 503 to " + request)
                            .pollDelay(Duration.ZERO)
                            .until(() -> send(request), answer -> !answer.equals("503"))
                    : send(request);
        });
        Map<String, String> answers = new TreeMap<>();
        for (int i = 0; i < found.size(); i++) {
            answers.put(endpoints.get(i).toString(), found.get(i));
        }
        answers.put(
                LOGOUT, send(new Request("DELETE", "/api/v1/session", ann.user().headers(), null)));
        return answers;
    }

    /** A right request in the name of a user. */
    private Request request(Endpoint endpoint, String user, String order) {
        boolean ofCampaign = endpoint.path().startsWith("/admin/campaigns/{");
        Map<String, Object> values = new HashMap<>(Map.of(
                "X-User-Id",
                user,
                "userId",
                user,
                "player",
                user,
                "orderId",
                order,
                "name",
                ann.name(),
                "password",
                "correct horse battery",
                "email",
                "ann@example.com",
                "to",
                FRIEND,
                "If-Match",
                "\"1\"",
                "id",
                ofCampaign ? campaign : "7"));
        Map<String, String> headers = new HashMap<>(ann.user().headers());
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        endpoint.body().path("properties").properties().forEach(property -> {
            Object value = values.get(property.getKey());
            body.set(
                    property.getKey(),
                    value == null ? Endpoint.example(property.getValue()) : body.textNode(value.toString()));
        });
        boolean isFile = endpoint.toString().equals("PUT /admin/prices");
        headers.put("Content-Type", isFile ? "text/csv" : "application/json");
        if (!endpoint.path().startsWith("/admin")) {
            // From another address each time: the limit is not what is tested.
            headers.put("X-Forwarded-For", "203.0.113." + addresses.incrementAndGet());
        }
        return Request.to(
                endpoint,
                headers,
                parameter -> parameter.in().equals("query")
                        ? null
                        : values.getOrDefault(parameter.name(), parameter.example())
                                .toString(),
                isFile ? "id;price\n7;4,50\n" : endpoint.body().isMissingNode() ? null : body.toString());
    }

    /** {@code works}, {@code 503} as it ought to be, or what else came back. */
    private String send(Request request) {
        HttpRequest.Builder builder = HttpRequest.newBuilder(shop.resolve(request.path()))
                .timeout(Duration.ofSeconds(60))
                .method(
                        request.method(),
                        request.body() == null
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(request.body()));
        request.headers().forEach(builder::setHeader);
        try {
            return outcome(client.send(builder.build(), HttpResponse.BodyHandlers.ofInputStream()));
        } catch (IOException | InterruptedException e) {
            return e.toString();
        }
    }

    private static String outcome(HttpResponse<InputStream> answer) throws IOException {
        // Not read to its end: a stream of events has none.
        try (InputStream body = answer.body()) {
            boolean isTold = answer.headers().firstValue("Retry-After").isPresent()
                    && answer.headers().firstValue("Content-Type").orElse("").startsWith("application/problem+json");
            if (answer.statusCode() == 503 && isTold) {
                return "503";
            }
            return ANSWERED.contains(answer.statusCode())
                    ? WORKS
                    : answer.statusCode() + " " + new String(body.readNBytes(300), StandardCharsets.UTF_8);
        }
    }
}
