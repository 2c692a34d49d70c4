package io.redtier.runtime.testing;

import static io.redtier.testredis.Waits.eventually;

import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.testredis.RedisServers;
import java.time.Duration;

/** Instances of the library whose calls do not go without Redis only because the machine is busy. */
public final class Instances {
    private Instances() {}

    /** Waits for replies as long as the library allows; a Redis that is down is noticed as fast as ever. */
    public static Redtier.Builder patient() {
        return Redtier.builder().commandTimeout(Duration.ofSeconds(10));
    }

    /** An instance with one cache {@code products}, given by the fields of its JSON, once it is connected. */
    public static Redtier withProducts(RedisServers.Server server, String cache) {
        return connected(Documents.cacheDocument(server.address(), cache));
    }

    /** As {@link #withProducts}, on a Redis whose owner has chosen a reserve. */
    public static Redtier withReserve(RedisServers.Server server, String cache, int percent) {
        PolicyDocument plain = Documents.cacheDocument(server.address(), cache);
        return connected(Documents.products(
                plain.clusters().get(Documents.CLUSTER).withReservePercent(percent),
                plain.caches().get("products")));
    }

    private static Redtier connected(PolicyDocument document) {
        Redtier redtier = patient().document(document).maxConnections(64).build();
        awaitConnected(redtier);
        return redtier;
    }

    /** So that no decision is made without Redis only because a cold JVM is still connecting. */
    public static void awaitConnected(Redtier redtier) {
        eventually("Redis is connected to")
                .until(() -> !redtier.health().clusters().containsValue(false));
    }

    /** How many reads that prefer replicas a {@code replica} or the {@code primary} has answered. */
    public static double readsOf(MeterRegistry meters, String node) {
        return meters.counter("redtier.redis.reads", "cluster", Documents.CLUSTER, "node", node)
                .count();
    }
}
