package io.redtier.sample;

import static io.redtier.testredis.Waits.eventually;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.matchesPattern;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.runtime.Decision;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.sample.rates.Rate;
import io.redtier.sample.rates.SimulatedRates;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(ShopBackends.class)
class RatesIT {
    SimulatedRates service;
    PolicyFiles files;

    @Inject
    Redtier redtier;

    @Inject
    ObjectMapper json;

    @BeforeEach
    void connected() {
        ShopBackends.awaitConnected();
    }

    private static Response get(String currency) {
        return given().header("X-User-Id", UUID.randomUUID()).get("/api/v1/rates/" + currency);
    }

    /** An instance without staleIfError stores no age, so the rate counts as stale. */
    private void storeOldRate(String currency) throws IOException {
        String policies = Files.readString(files.policy().resolve("policies.json"))
                .replaceAll(",\\s*\"staleIfError\": \\{[^}]*}", "");
        try (Redtier older = Redtier.builder()
                .document(PolicyDocuments.read(policies.getBytes(StandardCharsets.UTF_8)))
                .objectMapper(json)
                .bindingDirectory(files.binding())
                .commandTimeout(Duration.ofSeconds(10))
                .build()) {
            Rate rate = new Rate(currency, BigDecimal.ONE, Instant.EPOCH, false);
            redtier.cache("rates", Rate.class).invalidate(currency);
            eventually().until(() -> older.cache("rates", Rate.class)
                    .get(currency, key -> rate)
                    .isHit());
        }
    }

    @Test
    void aHundredLookUpsAtOnceAreOneCall() throws InterruptedException {
        redtier.cache("rates", Rate.class).invalidate("USD");
        long before = service.calls();
        List<Integer> answers = ConcurrentCalls.of(
                Collections.nCopies(100, "USD"), currency -> get(currency).statusCode());
        assertThat(answers).containsOnly(200);
        assertThat(service.calls() - before).isEqualTo(1);
        get("USD").then().header("X-Cache", "hit").body("perEuro", equalTo(1.085f), "stale", equalTo(false));
        get("XXX").then().statusCode(404).contentType("application/problem+json");
    }

    @Test
    void whileTheServiceFailsTheLastRateIsServedAndTheServiceSpared() throws IOException {
        storeOldRate("CHF");
        service.fail(Duration.ofHours(1));
        try {
            get("CHF").then().statusCode(200).header("X-Cache", "stale").body("stale", equalTo(true));
            get("GBP")
                    .then()
                    .statusCode(503)
                    .contentType("application/problem+json")
                    .header("Retry-After", matchesPattern("[1-9]\\d*"))
                    .body("detail", containsString("no earlier rate is known"));
            long before = service.calls();
            for (int i = 0; i < 30; i++) {
                get("GBP").then().statusCode(503);
            }
            assertThat(service.calls() - before).isLessThan(15);
        } finally {
            service.fail(Duration.ZERO);
        }
        eventually("the service is asked again").until(() -> get("GBP").statusCode(), code -> code == 200);
        eventually("the rate is fresh again")
                .untilAsserted(() -> get("CHF").then().body("stale", equalTo(false)));
    }

    @Test
    void allInstancesTogetherKeepTheQuota() {
        // All that is left of a quota of 1000.
        List<Decision> used = new ArrayList<>();
        for (long cost = 512; cost > 0; cost /= 2) {
            used.add(redtier.limiter().check("rates-quota", "rates", cost));
        }
        try {
            long before = service.calls();
            get("CNY")
                    .then()
                    .statusCode(503)
                    .header("Retry-After", matchesPattern("[1-9]\\d*"))
                    .body("detail", containsString("quota"));
            assertThat(service.calls()).isEqualTo(before);
        } finally {
            used.stream().filter(Decision::allowed).forEach(redtier.limiter()::refund);
        }
    }
}
