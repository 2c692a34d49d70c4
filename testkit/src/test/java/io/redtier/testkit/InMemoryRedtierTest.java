package io.redtier.testkit;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.Cache;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.Permit;
import io.redtier.runtime.document.InvalidDocumentException;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the test kit has besides the library. */
@Timeout(300)
class InMemoryRedtierTest {
    private static PolicyDocument ttl(String ttl) {
        return PolicyDocuments.read("""
                {"schemaVersion": 1, "generation": 7,
                 "workload": {"namespace": "shop", "kind": "Deployment", "name": "catalog"},
                 "clusters": {"shop/a": {"mode": "Sentinel", "endpoints": ["s:1"], "primaryName": "a", "tls": true},
                              "shop/b": {"mode": "Cluster", "endpoints": ["n:1"]}},
                 "caches": {"one": {"cluster": "shop/a", "keyPrefix": "c:", "ttl": "TTL"},
                            "two": {"cluster": "shop/b", "keyPrefix": "c:", "ttl": "TTL"}}}
                """.replace("TTL", ttl).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void policiesCanBeChangedAndValuesForgotten() {
        try (InMemoryRedtier kit = InMemoryRedtier.start(ttl("1h"))) {
            Cache<String> one = kit.redtier().cache("one", String.class);
            Cache<String> two = kit.redtier().cache("two", String.class);
            one.get("42", key -> "lamp");
            two.get("42", key -> "chair");
            assertThat(one.explain("42").ttl()).isEqualTo(Duration.ofHours(1));
            kit.time().advance(Duration.ofMinutes(59));
            assertThat(one.explain("42").ttl()).isEqualTo(Duration.ofMinutes(1));
            assertThat(two.get("42", key -> "never").value()).isEqualTo("chair");

            kit.apply(ttl("5m"));
            one.put("42", "new");
            assertThat(one.explain("42").ttl()).isEqualTo(Duration.ofMinutes(5));

            kit.forgetEverything();
            assertThat(one.get("42", key -> "lamp").source()).isEqualTo(Source.LOADED);
        }
    }

    @Test
    void whatIsWrongIsSaid() {
        assertThatThrownBy(() -> InMemoryRedtier.start("{\"schemaVersion\": 1}"))
                .isInstanceOf(InvalidDocumentException.class)
                .hasMessageContaining("generation");
        try (InMemoryRedtier kit = InMemoryRedtier.start(ttl("1h"))) {
            assertThatThrownBy(() -> kit.time().advance(Duration.ofSeconds(-1)))
                    .hasMessage("cannot advance the time by PT-1S; use a duration of 0 or more");
        }
    }

    @Test
    void aLeaseIsProlongedAsSoonAsRedisIsBackAgain() {
        PolicyDocument document = PolicyDocuments.read("""
                {"schemaVersion": 1, "generation": 1,
                 "workload": {"namespace": "shop", "kind": "Deployment", "name": "catalog"},
                 "clusters": {"shop/a": {"mode": "Standalone", "endpoints": ["a:1"]}},
                 "locks": {"payment": {"cluster": "shop/a", "keyPrefix": "c:", "lease": "9s"}}}
                """.getBytes(StandardCharsets.UTF_8));
        try (InMemoryRedtier kit = InMemoryRedtier.start(document)) {
            LockHandle held = kit.redtier().lock("payment").tryAcquire("7").orElseThrow();
            kit.time().advance(Duration.ofMillis(2900));
            kit.stopRedis();
            kit.time().advance(Duration.ofMillis(3600));
            kit.startRedis();
            eventually("the library has reconnected")
                    .until(() -> !kit.redtier().health().clusters().containsValue(false));
            kit.time().advance(Duration.ofSeconds(3));
            assertThat(held.isHeld()).isTrue();
        }
    }

    @Test
    void renewsPermitsAndStartsQuotasAgainAsTimeAdvances() {
        try (InMemoryRedtier kit = InMemoryRedtier.start(
                Policies.at("anywhere:6379"), settings -> settings.commandTimeout(Duration.ofSeconds(10)))) {
            try (Permit permit =
                    kit.redtier().semaphore("exports").tryAcquire("ann").orElseThrow()) {
                kit.time().advance(Duration.ofMinutes(5));
                assertThat(kit.redtier().semaphore("exports").availablePermits("ann"))
                        .isEqualTo(1);
                permit.closeAsync().toCompletableFuture().join();
            }
            assertThat(kit.redtier().limiter().check("monthly", "ann", 5).allowed())
                    .isTrue();
            kit.time()
                    .advance(kit.redtier()
                            .limiter()
                            .check("monthly", "ann", 5)
                            .limits()
                            .get(0)
                            .retryAfter());
            assertThat(kit.redtier().limiter().check("monthly", "ann", 5).allowed())
                    .isTrue();
        }
    }
}
