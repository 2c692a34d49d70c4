package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.document;
import static io.redtier.runtime.testing.Documents.fromReplicas;
import static io.redtier.runtime.testing.Documents.limit;
import static io.redtier.runtime.testing.Documents.sentinel;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.TaggedCaches;
import io.redtier.testredis.RedisServers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

class FailoverIT {
    private static final String PASSWORD = "a-password";

    @TempDir
    Path binding;

    @Test
    @Timeout(300)
    void theSameInstanceGoesOnAfterACommandedAndACrashedFailover() throws Exception {
        for (String entry : List.of("password", "sentinel-password")) {
            Files.writeString(binding.resolve("shop.shop." + entry), PASSWORD);
        }
        Files.writeString(binding.resolve("shop.shop.username"), "default");
        try (RedisServers servers = new RedisServers(PASSWORD)) {
            RedisServers.Server primary = servers.primary();
            RedisServers.Server replica = servers.replicaOf(primary);
            List<RedisServers.Server> sentinels = servers.sentinels("shop", primary, 1);
            List<String> addresses =
                    sentinels.stream().map(RedisServers.Server::address).toList();
            var limits = Map.of("l", limit("l", Algorithm.FixedWindow, new Rate(1000, Duration.ofDays(1), null)));
            PolicyDocument document = withTaggedCache(document(sentinel(addresses), limits));
            SimpleMeterRegistry meters = new SimpleMeterRegistry();
            try (Redtier redtier = Instances.patient()
                    .bindingDirectory(binding)
                    .retryFor(Duration.ofMinutes(1))
                    .meterRegistry(meters)
                    .document(fromReplicas(document))
                    .build()) {
                Cache<String> products = redtier.cache("products", String.class);
                Instances.awaitConnected(redtier);
                assertThat(products.put("42", "lamp")).isTrue();
                assertThat(redtier.limiter().check("l", "bob", 100).allowed()).isTrue();
                LockHandle held = redtier.lock("payment").acquire("held");
                AtomicBoolean lost = new AtomicBoolean();
                held.onLost(() -> lost.set(true));
                for (String key : List.of("before", "between", "after", "kept")) {
                    assertThat(lists(redtier).put(key, "old")).isTrue();
                }
                assertThat(lists(redtier).invalidateTags("before")).isTrue();
                awaitReplicated(primary);
                eventually("the replica answers reads")
                        .until(() -> products.get("42", key -> "never").value().equals("lamp")
                                && Instances.readsOf(meters, "replica") > 0);

                try (Jedis redis = sentinels.get(0).connect()) {
                    redis.sentinelFailover("shop");
                }
                awaitRole(replica, "master");
                awaitRole(primary, "slave");
                awaitWritable(redtier);
                // On a busy machine the failover can take longer than the lease.
                eventually("the lock is still held, or its owner was told")
                        .until(() -> lost.get()
                                || redtier.lock("payment").explain("held").leaseLeft() != null);
                assertThat(held.isHeld()).isNotEqualTo(lost.get());
                if (held.isHeld()) {
                    assertThat(redtier.lock("payment").tryAcquire("held")).isEmpty();
                }
                held.close();
                try (LockHandle next = redtier.lock("payment").acquire("held")) {
                    assertThat(next.fencingToken().orElseThrow())
                            .isGreaterThan(held.fencingToken().orElseThrow());
                }

                // A read may still be bypassed, which stores nothing.
                eventually("what was cached before the failover still is")
                        .until(() -> products.get("42", key -> "never").value(), "lamp"::equals);
                eventually("what was counted before the failover still is")
                        .untilAsserted(() -> assertThat(redtier.limiter()
                                        .peek("l", "bob", 1)
                                        .limits()
                                        .get(0)
                                        .remaining())
                                .isEqualTo(900));

                eventually("the sentinels see the former primary as a replica").until(() -> {
                    try (Jedis redis = sentinels.get(0).connect()) {
                        return redis.sentinelReplicas("shop").stream()
                                .anyMatch(node -> "ok".equals(node.get("master-link-status")));
                    }
                });
                eventually().until(() -> lists(redtier).invalidateTags("between"));
                awaitReplicated(replica);
                replica.kill();
                eventually("the former primary is promoted")
                        .ignoreExceptionsInstanceOf(JedisConnectionException.class) // it cuts its clients off then
                        .until(() -> {
                            // Reads are answered all the while, by the loader if need be.
                            assertThat(products.get("42", key -> "lamp").value())
                                    .isEqualTo("lamp");
                            return role(primary).equals("master");
                        });
                awaitWritable(redtier);
                try (LockHandle handle = redtier.lock("payment").acquire("7")) {
                    assertThat(handle.isHeld()).isTrue();
                }

                eventually().until(() -> lists(redtier).invalidateTags("after"));
                // A new instance knows only the invalidations that the new primary has.
                try (Redtier started = Instances.patient()
                        .bindingDirectory(binding)
                        .document(document)
                        .build()) {
                    Instances.awaitConnected(started);
                    assertThat(lists(started).get("kept", key -> "new").value()).isEqualTo("old");
                    for (String invalidated : List.of("before", "between", "after")) {
                        assertThat(lists(started).get(invalidated, key -> "new"))
                                .as(invalidated)
                                .isEqualTo(new Lookup<>("new", Lookup.Source.LOADED));
                    }
                }
            }
            eventually("nothing goes on to ask the sentinels").until(() -> Thread.getAllStackTraces().keySet().stream()
                    .noneMatch(thread -> thread.getName().startsWith("redtier-sentinel-")));
        }
    }

    private static PolicyDocument withTaggedCache(PolicyDocument document) {
        var caches = new HashMap<>(document.caches());
        caches.put(
                "lists",
                TaggedCaches.document(List.of("127.0.0.1:1"), TaggedCaches.TAGS)
                        .caches()
                        .get("lists"));
        return PolicyDocument.of(document.workload(), document.clusters(), caches, document.locks(), document.limits())
                .withGeneration(1);
    }

    /** Each value has its key as its tag. */
    private static Cache<String> lists(Redtier redtier) {
        return redtier.cache("lists", String.class).taggedBy((key, value) -> List.of(key));
    }

    private static void awaitWritable(Redtier redtier) {
        Cache<String> products = redtier.cache("products", String.class);
        eventually("writes reach the new primary").until(() -> products.put("43", "chair"));
    }

    private static void awaitReplicated(RedisServers.Server primary) {
        try (Jedis redis = primary.connect()) {
            redis.set("marker", "1");
            eventually("the replica has acknowledged").until(() -> redis.waitReplicas(1, 1000), actual -> actual == 1);
        }
    }

    private static void awaitRole(RedisServers.Server server, String role) {
        eventually(server.address() + " becomes " + role)
                // A node that changes its role closes its connections.
                .ignoreExceptionsInstanceOf(JedisConnectionException.class)
                .until(() -> role(server), role::equals);
    }

    /** In Redis' own words. */
    private static String role(RedisServers.Server server) {
        try (Jedis redis = server.connect()) {
            return redis.role().get(0).toString();
        }
    }
}
