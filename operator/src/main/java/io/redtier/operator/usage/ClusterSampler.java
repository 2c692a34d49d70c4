package io.redtier.operator.usage;

import io.redtier.operator.connection.NodeConnector;
import io.redtier.operator.connection.Transport;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** Samples all primaries of one Redis. A round must not start before the previous round has completed. */
public final class ClusterSampler {

    private final NodeConnector connector;
    private final Clock clock;
    private final Map<String, NodeSampler> nodes = new HashMap<>();

    public ClusterSampler(NodeConnector connector, Clock clock) {
        this.connector = connector;
        this.clock = clock;
    }

    /**
     * How to reach the primaries.
     *
     * @param addresses as {@code host:port}; at least one
     * @param user null for the default user
     * @param password null if none is needed
     */
    public record Primaries(List<String> addresses, String user, String password, Transport transport) {

        @Override
        public String toString() {
            return addresses.toString(); // never the password
        }
    }

    /** Runs a round on every primary. The result is the sum of their estimates, and fails if any primary fails. */
    public CompletableFuture<ClusterUsage> round(
            Primaries primaries, KeyOwners owners, int keysPerSecond, Executor workers) {
        nodes.keySet().retainAll(primaries.addresses());
        List<CompletableFuture<ClusterUsage>> rounds = primaries.addresses().stream()
                .distinct()
                .map(address -> {
                    NodeSampler node = nodes.computeIfAbsent(address, any -> new NodeSampler());
                    return CompletableFuture.supplyAsync(
                            () -> round(node, address, primaries, owners, keysPerSecond), workers);
                })
                .toList();
        return CompletableFuture.allOf(rounds.toArray(CompletableFuture[]::new)).thenApply(all -> rounds.stream()
                .map(CompletableFuture::join)
                .reduce(ClusterUsage::plus)
                .orElseThrow()
                .withOwners(owners));
    }

    /** Returns whether a primary has keys left to scan after the last round. */
    public boolean isInPass() {
        return nodes.values().stream().anyMatch(NodeSampler::isInPass);
    }

    private ClusterUsage round(
            NodeSampler node, String address, Primaries primaries, KeyOwners owners, int keysPerSecond) {
        try (Jedis redis = connector.openForScan(
                HostAndPort.from(address), primaries.user(), primaries.password(), primaries.transport())) {
            return node.round(redis, owners, keysPerSecond, clock.instant());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("sampling was stopped");
        }
    }
}
