package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.RoundTrips;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;

/** Lease renewals of an instance that uses two Redis servers. */
@Timeout(300)
class LeaseRenewalsIT {
    private final RedisServers servers = new RedisServers();
    private final Semaphore writing = new Semaphore(0);
    private final CountDownLatch finished = new CountDownLatch(1);
    private RedisServers.Server first;
    private RedisServers.Server second;

    /** Each lease expires before a renewal that hangs has timed out. */
    enum Kind {
        LOCK("locks", "'lease': '6s', 'renew': true", "*{k}"),
        PERMIT(
                "limits",
                "'algorithm': 'Concurrency', 'rate': {'limit': 1}, 'lease': '6s', 'key': [{'from': 'Header', 'name': 'X-Id'}]",
                "*{*"),
        WRITE_THROUGH("caches", "'ttl': '1h', 'stampedeProtection': {'lease': '6s'}", "*:lease"),
        // The key "k" is in partition 5.
        PARTITION(
                "caches",
                "'ttl': '1h', 'strategy': 'WriteBehind', 'writeBehind': {'flushInterval': '100ms'}",
                "*/5}:owner");

        final String section;
        final String fields;
        final String keyPattern;

        Kind(String section, String fields, String keyPattern) {
            this.section = section;
            this.fields = fields;
            this.keyPattern = "app:" + keyPattern;
        }
    }

    @BeforeEach
    void start() {
        first = servers.primary();
        second = servers.primary();
    }

    @AfterEach
    void stop() throws IOException {
        servers.close();
    }

    @ParameterizedTest
    @EnumSource
    void aHangingRedisDelaysNoRenewalOnAHealthyRedis(Kind kind) throws Exception {
        try (Redtier redtier = Instances.patient()
                        .document(PolicyDocuments.read(document(kind, 1, first)))
                        .build();
                Jedis healthy = second.connect()) {
            Instances.awaitConnected(redtier);
            hold(redtier, kind, "a");
            first.suspend();
            try {
                hold(redtier, kind, "b");
                assertThat(healthy.keys(kind.keyPattern))
                        .as("among %s", healthy.keys("*"))
                        .hasSize(1);
                String key = healthy.keys(kind.keyPattern).iterator().next();
                long granted = healthy.pexpireTime(key);

                long next = eventually().until(() -> healthy.pexpireTime(key), time -> time != granted);

                assertThat(next).as("the lease is renewed before it expires").isGreaterThan(granted);
            } finally {
                first.resume();
                finished.countDown();
            }
        }
    }

    @Test
    void aPermitIsRenewedAndReleasedOnTheConnectionOfANewDocument(@TempDir Path directory) throws Exception {
        Path file = Files.write(directory.resolve("policies.json"), document(Kind.PERMIT, 1, first));
        try (Jedis replacement = second.connect()) {
            try (Redtier redtier =
                    Instances.patient().policyDirectory(directory).build()) {
                Instances.awaitConnected(redtier);
                hold(redtier, Kind.PERMIT, "a");
                Files.write(file, document(Kind.PERMIT, 2, second));
                eventually()
                        .until(() -> !replacement.keys(Kind.PERMIT.keyPattern).isEmpty());
            }
            assertThat(replacement.keys(Kind.PERMIT.keyPattern)).isEmpty();
        }
    }

    /** A later renewal would delete the new value. */
    @Test
    void noRenewalFollowsTheEndOfAWriteThrough() throws IOException {
        String policy = "'ttl': '1h', 'strategy': 'WriteThrough', 'stampedeProtection': {'lease': '3ms'}";
        try (Redtier redtier = Instances.withProducts(first, policy.replace('\'', '"'))) {
            Cache<String> products = redtier.cache("products", String.class);
            List<String> calls = RoundTrips.during(first, "{key", () -> {
                for (int i = 0; i < 500; i++) {
                    products.put("key" + i, "lamp", (key, value) -> Thread.sleep(1));
                }
            });
            Map<String, String> lastByKey = new HashMap<>();
            calls.forEach(
                    call -> lastByKey.put(call.substring(call.indexOf("{key")).split("}", 2)[0], call));
            assertThat(lastByKey.values()).hasSize(500).allMatch(call -> call.contains("lamp"));
        }
    }

    private void hold(Redtier redtier, Kind kind, String name) throws InterruptedException {
        switch (kind) {
            case LOCK -> assertThat(redtier.lock(name).tryAcquire("k")).isPresent();
            case PERMIT -> assertThat(redtier.semaphore(name).tryAcquire("k")).isPresent();
            case WRITE_THROUGH -> {
                new Thread(() -> redtier.cache(name, String.class).put("k", "v", (key, value) -> write())).start();
                writing.acquire();
            }
            case PARTITION -> {
                redtier.cache(name, String.class).put("k", "v");
                redtier.writeBehind(name, String.class).flushWith(batch -> write());
                writing.acquire();
            }
        }
    }

    private void write() throws InterruptedException {
        writing.release();
        finished.await();
    }

    /** Returns a document with the entries "a" and "b". Entry "b" is on the second server. */
    private byte[] document(Kind kind, int generation, RedisServers.Server serverOfA) {
        return """
                {'schemaVersion': 1, 'generation': %s,
                 'workload': {'namespace': 'shop', 'kind': 'Deployment', 'name': 'catalog'},
                 'clusters': {'shop/a': {'mode': 'Standalone', 'endpoints': ['%s']},
                              'shop/b': {'mode': 'Standalone', 'endpoints': ['%s']}},
                 '%s': {'a': {'cluster': 'shop/a', 'policy': 'shop/a', 'keyPrefix': 'app:a:', %s},
                        'b': {'cluster': 'shop/b', 'policy': 'shop/b', 'keyPrefix': 'app:b:', %s}}}
                """.formatted(generation, serverOfA.address(), second.address(), kind.section, kind.fields, kind.fields)
                .replace('\'', '"')
                .getBytes(UTF_8);
    }
}
