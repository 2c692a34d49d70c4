package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.Lock;
import io.redtier.runtime.LockHandle;
import io.redtier.sidecar.ApiWorld.Lines;
import io.redtier.sidecar.api.ApiLimits;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/** The guards, locks and limits of the local API. */
@Timeout(300)
class LocalApiIT {
    private static final String POLICIES = """
            locks.payment.fencing=true
            locks.payment.lease=10m
            locks.patient.max-wait=60s
            locks.patient.lease=30s
            locks.short.lease=1s
            locks.short.max-wait=30s
            locks.short.renew=false
            locks.renewed.lease=3s
            caches.products.ttl=1h
            queues.mails.workers=1
            limits.exports.algorithm=fixed-window
            limits.exports.rate.limit=10
            limits.exports.rate.window=1h
            limits.exports.key=principal
            limits.exports.plans.rates=pro:100
            """;

    private static ApiWorld world;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new ApiWorld(
                directory, POLICIES, new ApiLimits(50, 3, 3, 3, 1, 1, 1000, Duration.ofSeconds(2)), Map.of());
    }

    @AfterEach
    void nothingStaysOpen() {
        world.awaitIdle();
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    @Test
    void theServerHasTheOperationsAndParametersOfTheOpenApiFile() {
        assertThat(world.sidecar.localApi().server().operations()).isEqualTo(ApiContract.operations());
    }

    @Test
    void theApiListensOnOneLoopbackAddress() {
        assertThatThrownBy(() -> new Socket("127.0.0.2", world.port()).close()).isInstanceOf(ConnectException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | /v1/queues/mails                  | Host: localhost:PORT;Redtier-Api: 1
            403 | /v1/queues/mails                  | Host: 127.0.0.1:PORT
            403 | /v1/queues/mails                  | Host: rebound.test:PORT;Redtier-Api: 1
            403 | /v1/queues/mails                  | Host: localhost:PORT;Host: other.test;Redtier-Api: 1
            403 | /v1/queues/mails                  | Host: localhost:PORT;Redtier-Api: 1;Origin: http://page.test
            403 | /v1/queues/mails                  | Host: localhost:PORT;Redtier-Api: 1;X-Forwarded-For: 192.0.2.1
            403 | http://other.test/v1/queues/mails | Host: localhost:PORT;Redtier-Api: 1
            400 | /v1/caches/products/keys/%ff      | Host: localhost:PORT;Redtier-Api: 1
            400 | /v1/caches/products/keys/%2       | Host: localhost:PORT;Redtier-Api: 1
            400 | /v1/queues/mails                  | Host: localhost:PORT;Redtier-Api: 1;Content-Length: x
            """)
    void onlyTheAppsOwnRequestsAreServed(int status, String target, String headers) throws IOException {
        String lines = headers.replace("PORT", Integer.toString(world.port())).replace(";", "\r\n");
        try (Socket socket = ApiWorld.send(world.port(), "GET " + target + " HTTP/1.1\r\n" + lines + "\r\n\r\n")) {
            assertThat(ApiWorld.status(socket)).isEqualTo(status);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            404 unknown-name       | POST   | locks/other/keys/1              | ''
            404 unknown-name       | GET    | caches/other/keys/1             | ''
            404 unknown-name       | POST   | caches/other/purge              | ''
            404 unknown-name       | POST   | queues/other/jobs               | 1
            404 unknown-name       | POST   | limits/other/check              | {"subject":"a"}
            404 not-found          | DELETE | caches/products/keys/           | ''
            404 job-not-found      | GET    | queues/mails/jobs/none          | ''
            405 method-not-allowed | GET    | locks/payment/keys/1            | ''
            409 job-lost           | POST   | queues/mails/jobs/none/progress | ''
            400 bad-request        | POST   | locks/payment/keys/1?wait=no    | ''
            400 bad-request        | POST   | queues/mails/jobs?dealy=1s      | 1
            400 bad-request        | POST   | queues/mails/jobs?delay=soon    | 1
            400 bad-request        | POST   | queues/mails/jobs?id=           | 1
            400 bad-request        | POST   | queues/mails/jobs               | null
            400 bad-request        | POST   | queues/mails/jobs               | {"a":
            400 bad-request        | POST   | queues/mails/jobs               | ''
            400 bad-request        | POST   | queues/mails/jobs/1/progress?attempt=0 | ''
            400 bad-request        | GET    | queues/mails/dead?count=101     | ''
            400 bad-request        | POST   | limits/exports/check            | null
            400 bad-request        | POST   | limits/exports/check            | []
            400 bad-request        | POST   | limits/exports/check            | ''
            400 bad-request        | POST   | limits/exports/check            | {"subject":"a","cost":0}
            400 bad-request        | POST   | limits/exports/check            | {"subject":"a","cost":1.5}
            400 bad-request        | POST   | limits/exports/check            | {"subject":"a","costs":2}
            400 bad-request        | POST   | tags/invalidate                 | {"tags":["a b"]}
            400 bad-request        | POST   | tags/invalidate                 | {"tags":[null]}
            400 bad-request        | PUT    | caches/products/keys/1?tag=a    | 1
            """)
    void badInputGetsAProblem(String problem, String method, String path, String body) {
        assertThat(world.call(method, path, body).problem()).isEqualTo(problem);
    }

    @Test
    void aLockExcludesJavaUntilItsConnectionCloses() throws Exception {
        Lock lock = world.java.lock("payment");
        long token;
        try (Lines held = world.stream("POST", "locks/payment/keys/a%2F%C3%A4")) {
            token = held.next().getLong("fencingToken");
            assertThat(held.response().headers().firstValueAsLong("Redtier-Fencing-Token"))
                    .hasValue(token);
            assertThat(lock.tryAcquire("a/ä")).isEmpty();
            assertThat(held.next().getString("state")).as("the heartbeat").isEqualTo("held");
        }
        try (LockHandle next = patiently()
                .until(() -> lock.tryAcquire("a/ä"), Optional::isPresent)
                .orElseThrow()) {
            assertThat(next.fencingToken().orElseThrow()).isGreaterThan(token);
            assertThat(world.call("POST", "locks/payment/keys/a%2F%C3%A4").problem())
                    .isEqualTo("409 locked");
        }
    }

    @Test
    void aCallerCanAcquireALockDirectlyAfterItsRelease() throws IOException {
        for (int i = 0; i < 100; i++) {
            try (Socket socket = world.open("POST", "locks/payment/keys/again", "\r\n")) {
                assertThat(ApiWorld.status(socket)).as("round %d", i).isEqualTo(200);
            }
        }
    }

    @Test
    void theResponseEndsWhenTheLockIsLost() throws Exception {
        try (Lines expiring = world.stream("POST", "locks/short/keys/1");
                Lines stolen = world.stream("POST", "locks/renewed/keys/stolen");
                Jedis redis = new Jedis(world.redis.host(), 6379)) {
            redis.keys("*stolen*").forEach(redis::del);

            expiring.next("state", "lost");
            assertThat(expiring.next()).isNull();
            stolen.next("state", "lost");
            assertThat(stolen.next()).isNull();
        }
    }

    @Test
    void aWaitingCallerGetsTheLockUnlessItHungUp() throws Exception {
        LockHandle held = world.java.lock("patient").acquire("1");
        assertThat(world.call("POST", "locks/patient/keys/1?wait=false").problem())
                .isEqualTo("409 locked");
        world.awaitIdle();
        try (Socket leaving = world.open("POST", "locks/patient/keys/1", "\r\n")) {
            world.awaitBusy();
        }
        world.awaitIdle();
        try (Socket waiting = world.open("POST", "locks/patient/keys/1", "\r\n")) {
            world.awaitBusy();
            held.close();
            assertThat(ApiWorld.status(waiting)).isEqualTo(200);
        }
    }

    @Test
    void callersThatHangUpImmediatelyLeaveNoLock() throws IOException {
        for (int i = 0; i < 100; i++) {
            world.open("POST", "locks/patient/keys/gone?wait=" + (i % 2 == 0), "\r\n")
                    .close();
        }
        world.java.lock("patient").acquire("gone").close();
    }

    @Test
    void locksAndStreamsHaveLimits() throws Exception {
        try (Lines one = world.stream("POST", "locks/payment/keys/1");
                Lines two = world.stream("POST", "locks/payment/keys/2");
                Lines three = world.stream("POST", "locks/payment/keys/3");
                Lines events = world.stream("GET", "queues/mails/events")) {
            assertThat(world.call("POST", "locks/payment/keys/4").problem()).isEqualTo("503 overloaded");
            assertThat(world.call("GET", "queues/mails/events").problem()).isEqualTo("503 overloaded");
        }
    }

    @Test
    void aStalledUploadTimesOutAndFreesItsMemory() throws IOException {
        try (Socket stalled = world.open("POST", "queues/mails/jobs", "Content-Length: 1000\r\n\r\n1")) {
            world.awaitBusy();
            assertThat(world.call("POST", "queues/mails/jobs?id=after", "1").status())
                    .isEqualTo(201);
            assertThat(ApiWorld.status(stalled)).isEqualTo(408);
        }
    }

    @Test
    void aChunkedBodyIsLimitedToo() throws IOException {
        String chunked = "Transfer-Encoding: chunked\r\n\r\n";
        try (Socket small = world.open("PUT", "caches/products/keys/c", chunked + "1\r\n7\r\n0\r\n\r\n")) {
            assertThat(ApiWorld.status(small)).isEqualTo(200);
        }
        try (Socket large =
                world.open("PUT", "caches/products/keys/c", chunked + "3e9\r\n" + "1".repeat(1001) + "\r\n")) {
            assertThat(ApiWorld.status(large)).isEqualTo(413);
        }
    }

    @Test
    void aLimitSharesItsCountWithJava() {
        world.java.limiter().check("exports", "acme", 4);

        JsonObject allowed = world.call("POST", "limits/exports/check", "{\"subject\":\"acme\",\"cost\":5}")
                .json();
        JsonObject rejected = world.call("POST", "limits/exports/check", "{\"subject\":\"acme\",\"cost\":2}")
                .json();

        assertThat(allowed.getMap()).containsEntry("allowed", true).containsEntry("remaining", 1);
        assertThat(rejected.getBoolean("allowed")).isFalse();
        assertThat(rejected.getLong("retryAfterMillis")).isPositive();
        assertThat(rejected.getJsonObject("headers").fieldNames()).contains("Retry-After");
        assertThat(world.call("POST", "limits/exports/check", "{\"subject\":\"big\",\"plan\":\"pro\"}")
                        .get("remaining"))
                .isEqualTo("99");
    }

    @Test
    void withoutRedisEachCallFollowsItsPolicy(@TempDir Path directory) throws Exception {
        String failing = "caches.strict.ttl=1h\ncaches.strict.on-redis-failure.mode=fail\n";
        try (ApiWorld down = new ApiWorld(directory, POLICIES + failing, ApiLimits.DEFAULT, Map.of())) {
            down.redis.close();

            assertThat(down.call("POST", "locks/payment/keys/1").problem()).isEqualTo("503 unavailable");
            assertThat(down.call("POST", "queues/mails/jobs", "1").json().getMap())
                    .containsEntry("type", "urn:redtier:problem:unavailable")
                    .containsEntry("retryAfterSeconds", 1);
            assertThat(down.call("GET", "caches/products/keys/1").get("status")).isEqualTo("miss");
            assertThat(down.call("GET", "caches/products/keys/1?lease=false").get("status"))
                    .isEqualTo("bypass");
            assertThat(down.call("GET", "caches/strict/keys/1").problem()).isEqualTo("503 unavailable");
            assertThat(down.call("PUT", "caches/products/keys/1", "1").problem())
                    .isEqualTo("503 unavailable");
            assertThat(down.management("/metrics")).containsPattern("invalidations_pending.cache=\"products\"[^ ]* 0");
            assertThat(down.call("DELETE", "caches/products/keys/1").status()).isEqualTo(202);
            assertThat(down.call("POST", "caches/products/purge").status()).isEqualTo(202);
            assertThat(down.call("DELETE", "caches/strict/keys/1").problem()).isEqualTo("503 unavailable");
            assertThat(down.call("POST", "limits/exports/check", "{\"subject\":\"a\"}")
                            .get("degraded"))
                    .isEqualTo("true");
        }
    }
}
