package io.redtier.runtime.policy;

import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The connections to Redis servers that only previous locations name. They carry no policy feed, and do not count for the
 * instance's health. Not thread-safe.
 */
final class BacklogConnections {
    private final ConnectionSettings settings;
    private final MeterRegistry meters;
    private Map<String, ClusterEntry> entries = Map.of();
    private Map<String, RedisConnection> connections = Map.of();

    BacklogConnections(ConnectionSettings settings, MeterRegistry meters) {
        this.settings = settings;
        this.meters = meters;
    }

    /**
     * Returns the connections that a new document needs, by cluster name.
     *
     * @param connected the clusters that already have a connection
     * @param retired receives each connection that is no longer needed
     */
    Map<String, RedisConnection> update(
            PolicyDocument document, Set<String> connected, Consumer<RedisConnection> retired) {
        Map<String, ClusterEntry> needed = new HashMap<>();
        document.previousLocations().stream()
                .filter(location -> location.open() && location.kind() != PreviousLocation.Kind.Lock)
                .filter(location -> !connected.contains(location.cluster()))
                .forEach(location -> needed.put(location.cluster(), location.connection()));
        Map<String, RedisConnection> next = new HashMap<>();
        needed.forEach((name, entry) -> next.put(
                name,
                entry.connectsLike(entries.get(name))
                        ? connections.get(name)
                        : new RedisConnection(name, entry, settings, meters)));
        connections.forEach((name, connection) -> {
            if (next.get(name) != connection) {
                connection.retire();
                connection.handOverTo(null);
                retired.accept(connection);
            }
        });
        entries = needed;
        connections = Map.copyOf(next);
        return connections;
    }
}
