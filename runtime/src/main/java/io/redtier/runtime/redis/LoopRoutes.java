package io.redtier.runtime.redis;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.redis.Clients.Endpoint;
import io.redtier.runtime.redis.cluster.ClusterNodes;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.script.HashSlots;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import java.io.IOException;
import java.util.function.Supplier;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Gives {@code LoopCalls} the topology, the credentials and the health of one {@link RedisConnection}, and reports the
 * outcomes of its round trips to the same circuit breakers as all other calls. Only {@link #endpoint} blocks. Thread-safe.
 */
public final class LoopRoutes {
    private final ClusterEntry entry;
    private final ConnectionSettings settings;
    private final Supplier<Primaries> primaries;
    private final ClusterNodes nodes;
    private final GuardedCalls calls;
    private final boolean clustered;

    /**
     * A primary, as one client knows it. After the {@link ClientSupervisor} has replaced the client, the same address may
     * lead to another server, so it is another route.
     */
    public record Route(Primaries client, HostAndPort address) {
        // The generated methods use method handles, which are not always inlined in the deep stack of a request.
        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(Object other) {
            return other instanceof Route route && client == route.client && address.equals(route.address);
        }

        @Override
        public int hashCode() {
            return address.hashCode();
        }
    }

    /** @param primaries gives null while there is no client, and after the connection was retired or closed */
    LoopRoutes(
            ClusterEntry entry,
            ConnectionSettings settings,
            Supplier<Primaries> primaries,
            ClusterNodes nodes,
            GuardedCalls calls) {
        this.entry = entry;
        this.settings = settings;
        this.primaries = primaries;
        this.nodes = nodes;
        this.calls = calls;
        this.clustered = entry.mode() == ClusterEntry.Mode.Cluster;
    }

    /** Returns the primary of a key, or null if it is unknown or in doubt for such calls. Paused writes leave reads their route. */
    public Route find(String key, boolean read) {
        Primaries client = primaries.get();
        if (client == null || !settings.sharing() || !calls.isTrusted(read)) {
            return null;
        }
        // The slot map of Jedis has a lock, which a refresh holds while it closes connections.
        HostAndPort address = clustered
                ? nodes.trustedOwner(HashSlots.of(key), read)
                : client.ofSlot().apply(0);
        return address == null ? null : new Route(client, address);
    }

    /** Returns whether {@link #find} can still return a route. */
    @SuppressWarnings("ReferenceEquality")
    public boolean isCurrent(Route route) {
        return route.client() == primaries.get() && route.client().all().get().contains(route.address());
    }

    /** Returns whether only calls of one slot may be merged. */
    public boolean hasSlots() {
        return clustered || entry.sharded();
    }

    public long timeoutNanos() {
        return settings.commandTimeout().toNanos();
    }

    /** Resolves the address, and reads the current credentials and certificates. Blocks. */
    public Endpoint endpoint(Route route) throws IOException {
        return Clients.endpoint(entry, settings, route.address());
    }

    /** @param started {@link System#nanoTime} before the round trip */
    public void succeeded(Route route, long started) {
        calls.succeeded(started);
        if (clustered && isCurrent(route)) {
            nodes.health(route.address().toString()).succeeded(started);
        }
    }

    /** Reports a round trip whose connection has failed. That says nothing about the successor of its route. */
    public void failed(Route route, Failure failure, long started, boolean read) {
        if (!isCurrent(route)) {
            return;
        }
        if (clustered) {
            nodes.externalCallFailed(route.address().toString(), failure, started, read);
        } else {
            calls.failed(failure, started, read);
        }
    }

    /** Counts an error, and returns the exception for the callers. */
    public RedisUnavailableException unavailable(JedisException cause) {
        return calls.unavailable(cause.getMessage(), cause);
    }
}
