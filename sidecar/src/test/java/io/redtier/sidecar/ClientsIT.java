package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.ClientProgram.Language;
import io.redtier.sidecar.api.ApiLimits;
import io.redtier.testredis.ReservedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests of the clients for Python and Node.js against a sidecar and Redis. */
@Timeout(600)
class ClientsIT {
    private static final String POLICIES = """
            caches.products.ttl=1h
            caches.products.tags.enabled=true
            caches.products.stampede-protection.lease=5m
            caches.products.stampede-protection.max-wait=5m
            caches.stale.ttl=1h
            caches.stale.stale-if-error.fresh-for=100ms
            caches.stale.stale-if-error.retry-after=100ms
            caches.refreshed.ttl=1s
            caches.refreshed.strategy=refresh-ahead
            caches.refreshed.refresh-ahead.threshold=500ms
            caches.strict.ttl=1h
            caches.strict.on-redis-failure.mode=fail
            locks.checkout.lease=5m
            locks.checkout.max-wait=1m
            locks.brief.lease=2s
            locks.brief.max-wait=1m
            locks.brief.fencing=true
            queues.mails.max-attempts=1
            queues.reports.max-attempts=1
            limits.exports.algorithm=token-bucket
            limits.exports.rate.limit=100
            limits.exports.rate.window=24h
            limits.exports.key=principal
            limits.paced.algorithm=leaky-bucket
            limits.paced.rate.limit=%d
            limits.paced.rate.window=1h
            limits.paced.rate.queue-size=10
            limits.paced.key=principal
            """;

    @TempDir
    Path directory;

    @Test
    void python() throws IOException {
        ClientProgram.assumeInstalled("gunicorn");
        try (ApiWorld world = world(60)) {
            assertThat(run(Language.PYTHON, world, "-m", "unittest", "-v")).contains("test_gunicorn");
            world.redis.close();
            assertThat(run(Language.PYTHON, world, "-m", "unittest", "without_redis"))
                    .containsPattern("Ran [1-9]");
        }
    }

    @Test
    void node() throws IOException {
        try (ApiWorld world = world(7200)) {
            assertThat(run(Language.NODE, world, "--test", "--test-isolation=none", "*.test.js"))
                    .containsPattern("pass [1-9]");
            world.redis.close();
            assertThat(run(Language.NODE, world, "without-redis.js")).containsPattern("pass [1-9]");
        }
    }

    private ApiWorld world(int turnsPerHour) throws IOException {
        return new ApiWorld(
                directory,
                String.format(Locale.ROOT, POLICIES, turnsPerHour),
                ApiLimits.DEFAULT,
                Map.of("REDTIER_API_TOKEN", ApiWorld.TOKEN));
    }

    private String run(Language language, ApiWorld world, String... arguments) throws IOException {
        Map<String, String> variables = Map.of(
                "REDTIER_API_TOKEN",
                ApiWorld.TOKEN,
                "TEST_REDIS_URL",
                "redis://" + world.redis.address(),
                "TEST_RESERVED_PORT",
                Integer.toString(ReservedPorts.next()));
        try (ClientProgram tests = new ClientProgram(language, world, directory.resolve("log"), variables, arguments)) {
            return tests.awaitExit(0);
        }
    }
}
