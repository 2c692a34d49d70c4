package io.redtier.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.testing.Crowd;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.RoundTrips;
import io.redtier.runtime.testing.StoppedTime;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Decisions in memory on a real Redis. The tests of the test kit cover what depends on time. */
@Timeout(120)
class InMemoryLimitsIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final MeterRegistry meters = new SimpleMeterRegistry();

    private Redtier redtier(String limit) {
        Redtier redtier = Instances.patient()
                .time(new StoppedTime())
                .meterRegistry(meters)
                .document(Documents.document(
                        Documents.standalone(REDIS.server().address()), Documents.limits("{'l': {" + limit + "}}")))
                .build();
        Instances.awaitConnected(redtier);
        return redtier;
    }

    @Test
    void aFloodCostsRedisTwentyRejections() throws IOException {
        try (Redtier redtier = redtier("'algorithm': 'FixedWindow', 'rate': {'limit': 1, 'window': '24h'}")) {
            redtier.limiter().check("l", "ann", 1);
            List<String> sent = RoundTrips.during(REDIS.server(), "{ann}", () -> {
                for (int i = 0; i < 10_000; i++) {
                    assertThat(redtier.limiter().check("l", "ann", 1).allowed()).isFalse();
                }
            });
            assertThat(sent).hasSize(20);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"FixedWindow", "SlidingWindowCounter", "TokenBucket"})
    void instancesWithAndWithoutReservationsShareOneLimit(String algorithm) {
        // One token takes more than four minutes to refill.
        String limit = "'algorithm': '" + algorithm + "', 'rate': {'limit': 10000, 'window': '720h'}";
        String reserving = limit + ", 'reservation': {'percent': 10}";
        try (Redtier one = redtier(reserving);
                Redtier two = redtier(reserving);
                Redtier older = redtier(limit);
                Jedis redis = REDIS.server().connect()) {
            List<Redtier> instances = List.of(one, one, two, two, older);
            List<Long> allowed = Crowd.of(instances.size(), caller -> {
                        long count = 0;
                        while (instances
                                .get(caller)
                                .limiter()
                                .check("l", "ann", 2)
                                .allowed()) {
                            count += 2;
                        }
                        return count;
                    })
                    .results();

            assertThat(allowed.stream().mapToLong(Long::longValue).sum()).isBetween(8_000L, 10_000L);
            assertThat(meters.counter("redtier.limit.in.memory", "result", "allowed")
                            .count())
                    .isPositive();
            assertThat(redis.keys("rl:*")).isNotEmpty().allMatch(key -> redis.pttl(key) != -1);
        }
    }
}
