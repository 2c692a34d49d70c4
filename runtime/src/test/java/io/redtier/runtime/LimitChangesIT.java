package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.WORKLOAD;
import static io.redtier.runtime.testing.Documents.document;
import static io.redtier.runtime.testing.Documents.limit;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;

/** Counters of a limit that changes while instances run. */
@Timeout(300)
class LimitChangesIT {
    /** So long that nothing is refilled while the test runs. */
    private static final Duration DAY = Duration.ofDays(1);

    private static RedisServers servers;
    private static RedisServers.Server server;

    @BeforeAll
    static void start() {
        servers = new RedisServers();
        server = servers.primary();
    }

    @AfterAll
    static void stop() throws IOException {
        servers.close();
    }

    @BeforeEach
    void empty() {
        try (Jedis redis = server.connect()) {
            redis.flushAll();
        }
    }

    @ParameterizedTest
    @EnumSource(value = Algorithm.class, mode = EnumSource.Mode.MATCH_ALL, names = Documents.RATE_ALGORITHMS)
    void aRaisedLimitKeepsWhatWasCounted(Algorithm algorithm) {
        try (Redtier redtier = redtier(limit("l", algorithm, new Rate(10, DAY, null)))) {
            assertThat(redtier.limiter().check("l", "bob", 10).allowed()).isTrue();
            change(redtier, limit("l", algorithm, new Rate(30, DAY, null)));
            assertThat(left(redtier)).isEqualTo(20);
        }
    }

    @ParameterizedTest
    @EnumSource(value = Algorithm.class, mode = EnumSource.Mode.MATCH_ALL, names = Documents.RATE_ALGORITHMS)
    void aLoweredLimitKeepsWhatWasCounted(Algorithm algorithm) {
        try (Redtier redtier = redtier(limit("l", algorithm, new Rate(10, DAY, null)))) {
            assertThat(redtier.limiter().check("l", "bob", 6).allowed()).isTrue();
            change(redtier, limit("l", algorithm, new Rate(8, DAY, null)));
            assertThat(left(redtier)).isEqualTo(2);
            assertThat(redtier.limiter().check("l", "bob", 3).allowed()).isFalse();
            assertThat(redtier.limiter().check("l", "bob", 2).allowed()).isTrue();
        }
    }

    @Test
    void anotherBurstKeepsWhatWasCounted() {
        try (Redtier redtier = redtier(limit("l", Algorithm.TokenBucket, new Rate(10, DAY, 10L)))) {
            assertThat(redtier.limiter().check("l", "bob", 6).allowed()).isTrue();
            change(redtier, limit("l", Algorithm.TokenBucket, new Rate(10, DAY, 20L)));
            assertThat(left(redtier)).isEqualTo(14);
        }
    }

    static Stream<Arguments> others() {
        LimitEntry limit = limit("l", Algorithm.FixedWindow, new Rate(10, DAY, null));
        return Stream.of(
                arguments("window", limit("l", Algorithm.FixedWindow, new Rate(10, DAY.multipliedBy(2), null))),
                arguments("key", countedBy(limit, new KeyPart(KeyPart.Source.Header, "X-Tenant"))),
                arguments("algorithm", limit("l", Algorithm.SlidingWindowCounter, new Rate(10, DAY, null))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("others")
    void whatCountsInAnotherWayStartsAnew(String what, LimitEntry other) {
        try (Redtier redtier = redtier(limit("l", Algorithm.FixedWindow, new Rate(10, DAY, null)))) {
            assertThat(redtier.limiter().check("l", "bob", 10).allowed()).isTrue();
            change(redtier, other);
            assertThat(left(redtier)).as("quota after another " + what).isEqualTo(10);
        }
    }

    private static LimitEntry countedBy(LimitEntry limit, KeyPart part) {
        return limit.toBuilder().key(List.of(part)).build();
    }

    private static long left(Redtier redtier) {
        return redtier.limiter().peek("l", "bob", 1).limits().get(0).remaining();
    }

    private static Redtier redtier(LimitEntry limit) {
        return Instances.patient().document(documentOf(limit)).build();
    }

    private static PolicyDocument documentOf(LimitEntry limit) {
        return document(standalone(server.address()), Map.of("l", limit));
    }

    /** Publishes it as the operator does, and waits until it is in force. */
    private static void change(Redtier redtier, LimitEntry limit) {
        try (Jedis redis = server.connect()) {
            redis.set(
                    KeySchema.policyKey(WORKLOAD),
                    new String(PolicyDocuments.write(documentOf(limit).withGeneration(2)), StandardCharsets.UTF_8));
            eventually("the subscription stands and the document is taken").until(() -> {
                redis.publish(KeySchema.policyChannel(WORKLOAD), "2");
                return redtier.generation() == 2;
            });
        }
    }
}
