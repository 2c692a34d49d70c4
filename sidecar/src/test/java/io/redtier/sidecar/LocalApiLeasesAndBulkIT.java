package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.LockHandle;
import io.redtier.runtime.Workers;
import io.redtier.sidecar.ApiWorld.Reply;
import io.redtier.sidecar.api.ApiLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Locks by ID, and jobs that are added in bulk or canceled. */
@Timeout(300)
class LocalApiLeasesAndBulkIT {
    private static ApiWorld world;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new ApiWorld(directory, """
                locks.payment.lease=1m
                locks.payment.fencing=true
                locks.background.lease=2s
                locks.manual.lease=2s
                locks.manual.renew=false
                queues.mails.workers=1
                queues.done.workers=1
                caches.products.ttl=1h
                limits.exports.algorithm=token-bucket
                limits.exports.rate.limit=10
                limits.exports.rate.window=1h
                limits.exports.key=principal
                """, ApiLimits.DEFAULT, Map.of());
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    private static boolean isFree(String lock, String key) {
        Optional<LockHandle> handle = world.java.lock(lock).tryAcquire(key);
        handle.ifPresent(LockHandle::close);
        return handle.isPresent();
    }

    @Test
    void onlyItsIdReleasesALock() {
        Reply held = world.call("POST", "locks/payment/keys/a/leases");
        String lease = "locks/payment/keys/a/leases/" + held.get("id");

        assertThat(held.json().getLong("fencingToken")).isPositive();
        assertThat(world.call("POST", "locks/payment/keys/a/leases?wait=false").problem())
                .isEqualTo("409 locked");
        assertThat(world.call("DELETE", lease.replace("/a/", "/b/")).problem()).isEqualTo("409 lock-lost");
        assertThat(world.call("POST", lease + "/renew").get("fencingToken")).isEqualTo(held.get("fencingToken"));
        assertThat(isFree("payment", "a")).isFalse();

        assertThat(world.call("DELETE", lease).status()).isEqualTo(204);

        assertThat(isFree("payment", "a")).isTrue();
        assertThat(world.call("POST", lease + "/renew").problem()).isEqualTo("409 lock-lost");
    }

    @ParameterizedTest
    @ValueSource(strings = {"background", "manual"})
    void aLockLastsWhileItIsRenewedAndOneLeaseLonger(String lock) {
        String leases = "locks/" + lock + "/keys/a/leases";
        String lease = leases + "/" + world.call("POST", leases).get("id");

        patiently()
                .pollInterval(Duration.ofMillis(300))
                .during(Duration.ofSeconds(3))
                .atMost(Duration.ofSeconds(10))
                .until(() -> world.call("POST", lease + "/renew").status() == 200 && !isFree(lock, "a"));

        patiently().until(() -> isFree(lock, "a"));
        assertThat(world.call("DELETE", lease).problem()).isEqualTo("409 lock-lost");
        world.awaitIdle();
    }

    @Test
    void aBulkKeepsPayloadsExactlyAndAddsNothingIfAJobIsInvalid() {
        List<String> payloads = List.of("1.10", "\"ä\\\"}\"", "{\"a\": [12345678901234567890123, {}]}", "true");
        String jobs = IntStream.range(0, payloads.size())
                .mapToObj(i -> "{\"id\":\"b" + i + "\", \"payload\" : " + payloads.get(i)
                        + (i % 2 == 0 ? "}" : " ,\"delay\":\"1h\"}"))
                .collect(Collectors.joining(","));
        for (String bad : List.of(
                "{}",
                "{\"payload\":null}",
                "{\"payload\":1,\"dealy\":\"1h\"}",
                "{\"payload\":1,\"id\":7}",
                "{\"payload\":1,\"delay\":\"x\"}")) {
            assertThat(world.call("POST", "queues/mails/bulk", "{\"jobs\":[" + jobs + "," + bad + "]}")
                            .get("detail"))
                    .startsWith("jobs[4]: ");
        }
        for (String bad : List.of("", "[]", "{\"jobs\":[1]}", "{\"jobs\":[]} 1", "{\"jobs\":[" + jobs)) {
            assertThat(world.call("POST", "queues/mails/bulk", bad).problem()).isEqualTo("400 bad-request");
        }
        assertThat(world.call(
                                "POST",
                                "queues/mails/bulk",
                                "{\"jobs\":[" + "{\"payload\":1},".repeat(1000) + jobs + "]}")
                        .status())
                .isEqualTo(413);

        Reply added =
                world.call("POST", "queues/mails/bulk", "{\"jobs\":[" + jobs + ",{\"id\":\"b0\",\"payload\":2}]}");

        assertThat(added.body()).containsOnlyOnce("false").endsWith("{\"id\":\"b0\",\"added\":false}]}");
        for (int i = 0; i < payloads.size(); i++) {
            assertThat(world.call("GET", "queues/mails/jobs/b" + i).body())
                    .contains(i % 2 == 0 ? "waiting" : "delayed")
                    .endsWith("\"payload\":" + payloads.get(i) + "}");
        }
    }

    @Test
    void aJobCanBeCanceledUntilItStarts() {
        world.call("POST", "queues/done/jobs?id=later&delay=1h", "1");
        world.call("POST", "queues/done/jobs?id=now", "1");
        try (Workers workers = world.java.queue("done", Integer.class).work(job -> {})) {
            patiently().until(() -> world.call("GET", "queues/done/jobs/now").get("state"), "completed"::equals);
        }

        assertThat(world.call("DELETE", "queues/done/jobs/later").status()).isEqualTo(204);
        assertThat(world.call("DELETE", "queues/done/jobs/later").problem()).isEqualTo("404 job-not-found");
        assertThat(world.call("DELETE", "queues/done/jobs/now").problem()).isEqualTo("409 job-started");
    }

    @Test
    void answersPromiseNothingThatCannotHappen() {
        assertThat(world.call("PUT", "caches/products/keys/absent", "null").get("stored"))
                .isEqualTo("false");
        assertThat(world.call("POST", "limits/exports/check", "{\"subject\":\"a\",\"cost\":11}")
                        .json()
                        .getMap())
                .containsEntry("allowed", false)
                .doesNotContainKey("retryAfterMillis");
    }
}
