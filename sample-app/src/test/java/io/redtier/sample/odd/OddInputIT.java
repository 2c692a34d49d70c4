package io.redtier.sample.odd;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.sample.ShopBackends;
import io.redtier.sample.ShopUser;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import net.jqwik.api.sessions.JqwikSession;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Whatever somebody who is logged in sends to whichever endpoint: it is told what was wrong, the shop never fails by it, and what
 * belongs to others stays theirs.
 */
@QuarkusTest
@WithTestResource(ShopBackends.class)
class OddInputIT {
    private static final long SEED = 2026;
    private static final int REQUESTS_PER_ENDPOINT = 12;

    /** Where a field of the request is to blame; others tell of things that are not there, or not now. */
    private static final Set<Integer> NAMING_A_FIELD = Set.of(400, 405, 406, 413, 415);

    private final ObjectMapper json = new ObjectMapper();
    private final HttpClient client = HttpClient.newHttpClient();

    @TestHTTPResource("/")
    URI shop;

    @BeforeEach
    void connected() {
        ShopBackends.awaitConnected();
    }

    @Test
    void theDescriptionHasExamplesAndSaysHowRequestsAreRefused() throws Exception {
        JsonNode api = json.readTree(get("/q/openapi?format=json"));
        JsonNode product = api.path("paths").path("/api/v1/products/{id}").path("get");
        assertThat(product.at("/parameters/0/example").asText()).isEqualTo("7");
        assertThat(product.at("/responses/429/$ref").asText()).isEqualTo("#/components/responses/TooManyRequests");
        assertThat(api.at("/components/responses/Invalid/content/application~1problem+json/example/errors/0/field")
                        .asText())
                .isEqualTo("limit");
        assertThat(api.at("/components/schemas/PaymentRequest/properties/amountCents/examples/0")
                        .asInt())
                .isEqualTo(900);
    }

    @Test
    @Slow
    void everyEndpointAnswersAnyRequestAndNamesTheFieldThatIsWrong() throws Exception {
        List<Endpoint> endpoints = new ArrayList<>(Endpoint.ofShop());
        assertThat(endpoints)
                .extracting(Endpoint::toString)
                .contains("GET /api/v1/products/{id}", "POST /api/v1/payments");
        // After it nobody is logged in any more.
        endpoints.sort(Comparator.comparing(endpoint -> endpoint.toString().equals("DELETE /api/v1/session")));

        Neighbour bob = Neighbour.withThingsOfHisOwn();
        List<String> things = bob.things();
        List<String> faults = new ArrayList<>();
        JqwikSession.run(() -> {
            OddRequests requests =
                    new OddRequests(SEED, ShopUser.open("ann").headers(), List.of(bob.name(), bob.order()));
            for (Endpoint endpoint : endpoints) {
                for (int i = 0; i < REQUESTS_PER_ENDPOINT; i++) {
                    Request request = requests.next(endpoint);
                    String fault = faultOf(request, bob.secret());
                    if (fault != null) {
                        faults.add(fault + " by " + request);
                    }
                }
            }
        });
        assertThat(faults).isEmpty();
        assertThat(bob.things()).isEqualTo(things);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /nothing",
                "GET /api/v1/nothing",
                "GET /api/v1/products/1/nothing",
                "PATCH /api/v1/products/1",
                "DELETE /api/v1/policy",
                "TRACE /"
            })
    void whatDoesNotExistIsAProblemToo(String line) {
        String[] request = line.split(" ", -1);
        assertThat(faultOf(new Request(request[0], request[1], java.util.Map.of(), null), "\0"))
                .isNull();
    }

    /** No HTTP client would send these, but scripts do. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/v1/products/%zz",
                "/api/v1/products?limit=%zz",
                "/api/v1/products/%ff",
                "//",
                "/api/v1/products/\u00e9"
            })
    void aPathThatCanNotBeDecodedIsTheClientsFault(String path) throws IOException {
        try (Socket socket = new Socket(shop.getHost(), shop.getPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream()
                    .write(("GET " + path + " HTTP/1.1\r\nHost: shop\r\nX-User-Id: " + UUID.randomUUID()
                                    + "\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            // What is no URL, the HTTP server refuses without a body, before anything of the shop sees it.
            assertThat(answer).matches("(?s)HTTP/1.1 4\\d\\d .*");
        }
    }

    private String get(String path) throws Exception {
        return client.send(HttpRequest.newBuilder(shop.resolve(path)).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    /**
     * What is wrong with the answer; null if nothing is.
     *
     * @param secret what it must not tell
     */
    private String faultOf(Request request, String secret) {
        HttpRequest.Builder builder = HttpRequest.newBuilder(
                        URI.create(shop.toString().replaceAll("/$", "") + request.path()))
                .timeout(Duration.ofSeconds(60))
                // As another user each time: a limit is no fault.
                .header("X-User-Id", UUID.randomUUID().toString())
                .method(
                        request.method(),
                        request.body() == null
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(request.body()));
        request.headers().forEach(builder::setHeader);
        try {
            // That a server is busy for a moment is no fault of the endpoint.
            Answer answer = eventually("an answer other than 503 to " + request)
                    .pollDelay(Duration.ZERO)
                    .until(() -> send(builder.build()), sent -> sent.status() != 503);
            if (answer.text().contains(secret)) {
                return "what belongs to somebody else is told: " + answer.text();
            }
            return answer.status() < 400 ? null : faultOf(answer.status(), answer.type(), answer.text());
        } catch (IOException e) {
            return e.toString();
        }
    }

    private record Answer(int status, String type, String text) {}

    private Answer send(HttpRequest request) throws IOException, InterruptedException {
        HttpResponse<InputStream> response = client.send(request, HttpResponse.BodyHandlers.ofInputStream());
        String type = response.headers().firstValue("Content-Type").orElse("");
        try (InputStream body = response.body()) {
            // A stream of events has no end.
            String text =
                    type.startsWith("text/event-stream") ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8);
            return new Answer(response.statusCode(), type, text);
        }
    }

    private String faultOf(int status, String type, String text) throws IOException {
        if (status >= 500 || !type.startsWith("application/problem+json")) {
            return status + " " + type + " " + text;
        }
        JsonNode problem = json.readTree(text);
        boolean complete = problem.path("status").asInt() == status
                && !problem.path("title").asText().isBlank()
                && !problem.path("correlationId").asText().isBlank();
        boolean named = !problem.at("/errors/0/field").asText().isBlank();
        return complete && (named || !NAMING_A_FIELD.contains(status)) ? null : status + " without its field: " + text;
    }
}
