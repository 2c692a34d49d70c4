package io.redtier.operator.policy;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Generations;
import io.redtier.compiler.rules.Generations.Published;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.redis.EndpointBackoff;
import io.redtier.operator.policy.redis.RedisDocumentSync;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import io.redtier.testredis.RedisProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the operator leaves in Redis, as an instance that goes on running takes it. */
class RunningInstanceIT {

    private static final ClusterId SHOP = new ClusterId("shop", "shop");
    private static final Workload CATALOG = new Workload("shop", "Deployment", "catalog");
    private static final String PASSWORD = "secret";
    private static final RequestAttributes REQUEST = RequestAttributes.builder()
            .method("GET")
            .path("/")
            .clientIp("10.0.0.1")
            .build();

    @TempDir
    Path directory;

    @Test
    void theLastPolicyEndsItsLimitsAndTheNextOneIsTaken() throws IOException {
        Files.writeString(Files.createDirectory(directory.resolve("binding")).resolve("shop.shop.password"), PASSWORD);
        try (RedisProcess redis = RedisProcess.withPassword(directory, PASSWORD)) {
            Map<String, ClusterEntry> clusters = Map.of(
                    SHOP.text(),
                    new ClusterEntry(
                            ClusterEntry.Mode.Standalone,
                            List.of(redis.host() + ":6379"),
                            null,
                            false,
                            SHOP.bindingPath()));
            PolicyDocument strict = document(clusters, Map.of("strict", oneAnHour("strict")));
            PolicyDocument first = Generations.number(strict, List.of(), Instant.now());
            Map<ClusterId, ClusterEndpoint> endpoints =
                    Map.of(SHOP, new ClusterEndpoint(List.of(redis.host()), List.of(), PASSWORD, Transport.PLAIN));
            Map<ClusterId, String> problems = new TreeMap<>();
            RedisDocumentSync mirror = mirror();
            mirror.write(endpoints, first, Generations.json(first), problems);

            try (Redtier redtier = Redtier.builder()
                    .document(first)
                    .bindingDirectory(directory.resolve("binding"))
                    .commandTimeout(Duration.ofSeconds(10))
                    .build()) {
                eventually("the limit rejects")
                        .until(() -> !redtier.limiter().check(REQUEST).allowed());

                PolicyDocument empty = next(document(clusters, Map.of()), first);
                mirror.writeFor(Duration.ofHours(24), endpoints, empty, Generations.json(empty), problems);
                awaitInForce(redtier, empty);
                assertThat(IntStream.range(0, 5)
                                .mapToObj(any -> redtier.limiter().check(REQUEST)))
                        .allMatch(decision -> decision.allowed() && !decision.degraded());

                // With the operator restarted, and what it left in Redis gone.
                PolicyDocument again = Generations.number(
                        document(clusters, Map.of("new", oneAnHour("new"))), List.of(), Instant.now());
                mirror().write(endpoints, again, Generations.json(again), problems);
                awaitInForce(redtier, again);
                redtier.limiter().check(REQUEST);
                assertThat(redtier.limiter().check(REQUEST).allowed()).isFalse();
            }
            assertThat(problems).isEmpty();
        }
    }

    private static void awaitInForce(Redtier redtier, PolicyDocument document) {
        eventually("generation " + document.generation() + " is in force")
                .until(() -> redtier.generation(), seen -> seen == document.generation());
    }

    private static RedisDocumentSync mirror() {
        Settings settings =
                Settings.with(Map.of("redtier.redis.connect-timeout", "20s", "redtier.redis.read-timeout", "20s"));
        Clock clock = Clock.systemUTC();
        return new RedisDocumentSync(
                KeySchema.policyKey(CATALOG),
                new RedisDocuments(settings.operator()),
                new EndpointBackoff(clock, Duration.ofSeconds(1), Duration.ofSeconds(30)),
                clock,
                Duration.ofSeconds(30));
    }

    private static PolicyDocument next(PolicyDocument content, PolicyDocument before) {
        return Generations.number(
                content, List.of(new Published(before.generation(), Generations.json(before))), Instant.now());
    }

    private static PolicyDocument document(Map<String, ClusterEntry> clusters, Map<String, LimitEntry> limits) {
        return PolicyDocument.of(CATALOG, clusters, Map.of(), Map.of(), limits);
    }

    private static LimitEntry oneAnHour(String name) {
        return LimitEntry.builder(
                        SHOP.text(),
                        "rl:shop:limits:" + name + ":",
                        LimitEntry.Algorithm.FixedWindow,
                        new LimitEntry.Rate(1, Duration.ofHours(1), null),
                        List.of(new LimitEntry.KeyPart(LimitEntry.KeyPart.Source.ClientIp, null)))
                .policy("shop/limits")
                .when(new LimitEntry.When(List.of(), List.of()))
                .build();
    }
}
