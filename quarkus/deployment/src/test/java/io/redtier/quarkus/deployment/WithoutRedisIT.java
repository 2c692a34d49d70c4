package io.redtier.quarkus.deployment;

import static io.redtier.testredis.Waits.eventually;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import io.quarkus.test.QuarkusUnitTest;
import io.redtier.quarkus.deployment.Shop.Tenant;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.HttpContract;
import io.redtier.runtime.testing.Instances;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** First without policies, then with some whose Redis is not there: the application does what it can without. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WithoutRedisIT {
    @RegisterExtension
    static final QuarkusUnitTest APP = new QuarkusUnitTest()
            .withApplicationRoot(app -> app.addClasses(Shop.class, ShopResource.class, ContractResource.class))
            .overrideConfigKey("quarkus.cache.type", "redtier")
            .overrideConfigKey("redtier.command-timeout", "10s")
            .overrideConfigKey("redtier.policy.dir", folder())
            .setLogRecordPredicate(line -> line.getLoggerName().startsWith("io.redtier"))
            .assertLogRecords(lines -> assertThat(lines)
                    .anySatisfy(line -> assertThat(line.getMessage())
                            .contains("no policy document yet", "redtier.policy-directory"))
                    .anySatisfy(line -> assertThat(line.getMessage()).contains("has no effect")));

    @Inject
    Redtier redtier;

    @Inject
    Shop shop;

    @ConfigProperty(name = "redtier.policy.dir")
    Path policies;

    private static String folder() {
        try {
            return Files.createTempDirectory("redtier-policies").toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Of a port that nobody has. */
    private static String policies() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return """
                    {"schemaVersion": 1, "generation": 4, "workload": {"namespace": "a", "kind": "Deployment", "name": "a"},
                     "clusters": {"a/a": {"mode": "Standalone", "endpoints": ["127.0.0.1:%s"]}},
                     "caches": {"products": {"cluster": "a/a", "keyPrefix": "a:", "ttl": "1h"}},
                     "locks": {"orders": {"cluster": "a/a", "keyPrefix": "a:", "lease": "5s"}}}
                    """.formatted(socket.getLocalPort());
        }
    }

    @Test
    @Order(1)
    void goesOnAndIsReady() throws IOException {
        goesOn();
        assertThat(redtier.generation()).isZero();
        shop.unlimited();
        Path next = Files.writeString(policies.resolve("next"), policies());
        Files.move(next, policies.resolve("policies.json"));
        eventually("the policies are in force").until(redtier::generation, current -> current == 4);
        goesOn();
        given().get("/q/health/ready").then().body("checks.find { it.name == 'redtier' }.data.'a/a'", equalTo(false));
        eventually()
                .untilAsserted(() -> assertThat(given().get("/q/health/ready").asString())
                        .containsPattern("\"unusableNodes\": ?\"a/a 127.0.0.1:[0-9]+ Unreachable\""));
    }

    @Test
    @Order(2)
    void fulfillsTheHttpContract() throws Exception {
        try (HttpContract contract = new HttpContract()) {
            Path next = Files.write(policies.resolve("next"), PolicyDocuments.write(contract.policies()));
            Files.move(next, policies.resolve("policies.json"), StandardCopyOption.ATOMIC_MOVE);
            eventually().until(redtier::generation, current -> current == HttpContract.GENERATION);
            Instances.awaitConnected(redtier);

            contract.verify(RestAssured.port, "unavailable");
        }
    }

    @Test
    @Order(3)
    void aRejectedLoadGetsStatus503() throws IOException {
        String bounded = policies()
                .replace("\"generation\": 4", "\"generation\": 20")
                .replace("\"products\": {", "\"prices\": {\"loadLimit\": {\"maxConcurrent\": 1, \"maxQueued\": 0}, ");
        Files.move(
                Files.writeString(policies.resolve("next"), bounded),
                policies.resolve("policies.json"),
                StandardCopyOption.ATOMIC_MOVE);
        eventually().until(redtier::generation, current -> current == 20);

        redtier.cache("prices", Object.class).get("slow", key -> given().get("/price")
                .then()
                .statusCode(503)
                .header("Retry-After", "1")
                .extract()
                .asString());
        given().get("/price").then().statusCode(200);
    }

    private void goesOn() {
        int before = shop.loads.get();
        shop.products("a");
        shop.products("a");
        assertThat(shop.loads).hasValue(before + 2);
        assertThat(shop.export(new Tenant("a"))).isNotNull();
        assertThatThrownBy(() -> shop.order("1", () -> "unlocked")).isInstanceOf(RuntimeException.class);
        given().get("/price").then().statusCode(200);
        given().get("/shop/blocking").then().statusCode(200).header("RateLimit", nullValue());
        given().get("/q/health/ready").then().statusCode(200).body("status", equalTo("UP"));
    }
}
