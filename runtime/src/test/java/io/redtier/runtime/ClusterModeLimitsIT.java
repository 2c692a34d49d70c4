package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.limit;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.redtier.runtime.testing.Crowd;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.RedisClusters;
import io.redtier.testredis.RedisServers;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;

/** Limits on a Redis Cluster: all or nothing, though their counters lie in several slots. */
@Timeout(180)
class ClusterModeLimitsIT extends OnRedisCluster {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Rate RATE = new Rate(40, DAY, null);

    /** Counts by the address of the client instead of a header. */
    private static LimitEntry byAddress(String name, Rate rate) {
        LimitEntry limit = limit(name, Algorithm.FixedWindow, rate);
        return limit.toBuilder()
                .key(List.of(new KeyPart(KeyPart.Source.ClientIp, null)))
                .build();
    }

    private static RequestAttributes request(String user, String address) {
        return RequestAttributes.builder()
                .method("GET")
                .path("/api/v1/products")
                .clientIp(address)
                .header("X-User-Id", user)
                .build();
    }

    private static long scripts() {
        return nodes.primaries().stream()
                .mapToLong(node -> {
                    try (Jedis redis = node.connect()) {
                        String stats = redis.info("commandstats");
                        // An instance's report is a script too, at any moment. Only that script calls HSET, once.
                        long reports = stats.lines()
                                .filter(line -> line.startsWith("cmdstat_hset:"))
                                .mapToLong(line -> Long.parseLong(line.replaceAll(".*:calls=(\\d+),.*", "$1")))
                                .sum();
                        return -reports
                                + stats.lines()
                                        .filter(line ->
                                                line.startsWith("cmdstat_eval:") || line.startsWith("cmdstat_evalsha:"))
                                        .mapToLong(line -> Long.parseLong(line.replaceAll(".*:calls=(\\d+),.*", "$1"))
                                                - Long.parseLong(line.replaceAll(".*failed_calls=(\\d+).*", "$1")))
                                        .sum();
                    }
                })
                .sum();
    }

    @Test
    void oneHotKeyAndManyOthersAreCountedExactly() {
        try (Redtier redtier = redtier(Map.of("l", limit("l", Algorithm.TokenBucket, RATE)))) {
            List<Long> allowed = Crowd.of(32, caller -> {
                        long count = 0;
                        for (int i = 0; i < 5; i++) {
                            Decision own = redtier.limiter().check("l", "own-" + caller, 1);
                            assertThat(own.degraded()).isFalse();
                            assertThat(own.limits().get(0).remaining()).isEqualTo(39 - i);
                            count += redtier.limiter().check("l", "hot", 1).allowed() ? 1 : 0;
                        }
                        return count;
                    })
                    .results();
            assertThat(allowed.stream().mapToLong(Long::longValue).sum()).isEqualTo(RATE.limit());
        }
    }

    @Test
    void limitsInSeveralSlotsAreAllOrNothing() {
        Map<String, LimitEntry> limits = Map.of(
                "a-user", limit("a-user", Algorithm.FixedWindow, RATE),
                "b-address", byAddress("b-address", new Rate(2, DAY, null)));
        try (Redtier redtier = redtier(limits)) {
            RateLimiter limiter = redtier.limiter();
            String user = "somebody";
            String address = "192.0.2.7";
            limiter.check(request(user, address));
            long before = scripts();
            assertThat(limiter.check(request(user, address)).allowed()).isTrue();
            assertThat(scripts() - before).as("one call for each slot").isEqualTo(2);

            Decision rejected = limiter.check(request(user, address));
            assertThat(rejected.allowed()).isFalse();
            assertThat(rejected.degraded()).isFalse();
            assertThat(rejected.binding().map(Decision.Limit::name)).isEqualTo(Optional.of("b-address"));
            assertThat(rejected.limits()).noneMatch(Decision.Limit::counted);
            assertThat(limiter.peek("a-user", user, 1).limits().get(0).remaining())
                    .as("given back")
                    .isEqualTo(38);
        }
    }

    @Test
    void reservesTokensInSeveralSlotsAndReturnsThemOnClose() {
        Rate rate = new Rate(1_000_000, DAY, null);
        LimitEntry.Reservation reservation = new LimitEntry.Reservation(5);
        Map<String, LimitEntry> limits = Map.of(
                "a-user", limit("a-user", Algorithm.FixedWindow, rate).withReservation(reservation),
                "b-address", byAddress("b-address", rate).withReservation(reservation));
        RequestAttributes request = request("busy", "192.0.2.9");
        long allowed = 1;
        try (Redtier redtier = redtier(limits)) {
            for (; redtier.limiter().checkInMemory(request).isEmpty(); allowed++) {
                assertThat(redtier.limiter().check(request).allowed()).isTrue();
            }
        }
        try (Redtier redtier = redtier(limits)) {
            assertThat(redtier.limiter().peek(request).limits())
                    .extracting(Decision.Limit::remaining)
                    .containsExactly(rate.limit() - allowed, rate.limit() - allowed);
        }
    }

    @Test
    void limitsOfOneSubjectAreOneCall() {
        Map<String, LimitEntry> limits = Map.of(
                "a", limit("a", Algorithm.FixedWindow, RATE),
                "b", limit("b", Algorithm.TokenBucket, RATE),
                "c", limit("c", Algorithm.SlidingWindowLog, RATE));
        try (Redtier redtier = redtier(limits)) {
            redtier.limiter().check(request("alice", "192.0.2.8"));
            long before = scripts();
            assertThat(redtier.limiter().check(request("alice", "192.0.2.8")).limits())
                    .hasSize(3);
            assertThat(scripts() - before).isEqualTo(1);
        }
    }

    @Test
    void aSlotThatMovesTakesItsCountersWithIt() {
        try (Redtier redtier = redtier(Map.of("l", limit("l", Algorithm.FixedWindow, RATE)))) {
            RateLimiter limiter = redtier.limiter();
            limiter.check("l", "mover", 1);
            RedisServers.Server from = null;
            String key = null;
            for (RedisServers.Server primary : nodes.primaries()) {
                try (Jedis redis = primary.connect()) {
                    var found = redis.keys("rl:*{mover}*");
                    if (!found.isEmpty()) {
                        from = primary;
                        key = found.iterator().next();
                    }
                }
            }
            RedisServers.Server source = from;
            RedisServers.Server target = nodes.primaries().stream()
                    .filter(node -> !node.equals(source))
                    .findFirst()
                    .orElseThrow();
            String slot = RedisClusters.run(source, "KEYSLOT", key);
            RedisClusters.run(target, "SETSLOT", slot, "IMPORTING", RedisClusters.id(source));
            RedisClusters.run(source, "SETSLOT", slot, "MIGRATING", RedisClusters.id(target));
            assertThat(remaining(limiter)).as("not moved yet").isEqualTo(38);
            try (Jedis redis = source.connect()) {
                redis.migrate("127.0.0.1", target.port(), key, 0, 10_000);
            }
            assertThat(remaining(limiter)).as("told to ask the new node").isEqualTo(37);
            nodes.primaries()
                    .forEach(node -> RedisClusters.run(node, "SETSLOT", slot, "NODE", RedisClusters.id(target)));
            assertThat(remaining(limiter)).as("told that it has moved").isEqualTo(36);
            assertThat(remaining(limiter)).isEqualTo(35);
        }
    }

    private static long remaining(RateLimiter limiter) {
        Decision decision = limiter.check("l", "mover", 1);
        assertThat(decision.degraded()).isFalse();
        return decision.limits().get(0).remaining();
    }

    @Test
    void requestsThatAreAskedTogetherAreAllOrNothingEach() {
        Map<String, LimitEntry> limits = Map.of(
                "a-user", limit("a-user", Algorithm.FixedWindow, RATE),
                "b-address", byAddress("b-address", new Rate(2, DAY, null)));
        try (Redtier redtier = redtier(limits)) {
            List<RequestAttributes> requests = IntStream.range(0, 12)
                    .mapToObj(i -> request("user-" + i, "192.0.2." + i % 3))
                    .toList();
            List<Decision> decisions = redtier.limiter().checkAll(requests);
            assertThat(decisions).noneMatch(Decision::degraded);
            for (int i = 0; i < requests.size(); i++) {
                assertThat(decisions.get(i).allowed()).as("request " + i).isEqualTo(i < 6);
                assertThat(redtier.limiter()
                                .peek("a-user", "user-" + i, 1)
                                .limits()
                                .get(0)
                                .remaining())
                        .as("what is left to user " + i)
                        .isEqualTo(i < 6 ? 39 : 40);
            }
        }
    }

    @Test
    void ticketsCoverLimitsInSeveralSlots() {
        Map<String, LimitEntry> limits = Map.of(
                "a-user", limit("a-user", Algorithm.FixedWindow, RATE),
                "b-address", byAddress("b-address", RATE));
        GatewayEntry gateway = new GatewayEntry(
                Map.of(limits.get("a-user").policy(), new GatewayEntry.Policy(List.of(), true)), List.of());
        try (Redtier app = redtier(limits);
                Redtier service = Instances.patient()
                        .document(Documents.document(Documents.cluster(nodes.endpoints()), limits)
                                .withGateway(gateway))
                        .build()) {
            Instances.awaitConnected(service);
            List<Decision> decisions = service.limiter().checkAll(Collections.nCopies(12, request("ann", "192.0.2.1")));
            List<RequestAttributes> forwarded = service.internals().limiter().issueTickets(decisions).stream()
                    .map(ticket -> RequestAttributes.builder()
                            .method("GET")
                            .path("/api/v1/products")
                            .header("X-User-Id", "ann")
                            .header(ProxyRateLimiter.TICKET_HEADER, ticket)
                            .build())
                    .toList();

            assertThat(app.asyncLimiter()
                            .check(forwarded.get(0))
                            .toCompletableFuture()
                            .join()
                            .limits())
                    .isEmpty();
            assertThat(app.limiter().checkAll(forwarded))
                    .extracting(decision -> decision.limits().size())
                    .containsExactly(2, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
        }
    }

    @Test
    void permitsQuotasAndCostsWorkAcrossSlots() {
        try (Redtier redtier = redtier(Documents.limits("""
                {'a-jobs': {'algorithm': 'Concurrency', 'rate': {'limit': 2}, 'lease': '1h'},
                 'b-quota': {'algorithm': 'CalendarWindow', 'rate': {'limit': 10}, 'calendar': {'period': 'Month'},
                             'key': [{'from': 'ClientIp'}], 'responseCost': {'header': 'X-Cost'}}}"""))) {
            RateLimiter limiter = redtier.limiter().withPermits();
            assertThat(limiter.explain("a-jobs", "bob").slot())
                    .isNotEqualTo(limiter.explain("b-quota", "10.0.0.1").slot());
            AdmittedRequest admitted =
                    limiter.track(limiter.check(request("bob", "10.0.0.1"))).orElseThrow();
            assertThat(redtier.semaphore("a-jobs").availablePermits("bob")).isEqualTo(1);
            admitted.report("X-Cost", "50");
            admitted.finish().toCompletableFuture().join();

            assertThat(limiter.check(request("bob", "10.0.0.1")).allowed()).isFalse();
            assertThat(limiter.checkAll(List.of(request("bob", "10.0.0.1")))
                            .get(0)
                            .allowed())
                    .isFalse();
            assertThat(redtier.asyncLimiter()
                            .withPermits()
                            .check(request("bob", "10.0.0.1"))
                            .toCompletableFuture()
                            .join()
                            .allowed())
                    .isFalse();
            assertThat(redtier.semaphore("a-jobs").availablePermits("bob"))
                    .as("rejected requests return their permits")
                    .isEqualTo(2);
        }
    }
}
