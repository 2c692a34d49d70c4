package io.redtier.runtime.redis;

import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** Subscribes to the channels of one Redis cluster. Thread-safe. */
public final class Channels {
    private final ClusterEntry entry;
    private final ConnectionSettings settings;
    private final ClientSupervisor supervisor;
    private final GuardedCalls calls;
    private final Subscriptions subscriptions;

    Channels(
            ClusterEntry entry,
            ConnectionSettings settings,
            ClientSupervisor supervisor,
            GuardedCalls calls,
            Subscriptions subscriptions) {
        this.entry = entry;
        this.settings = settings;
        this.supervisor = supervisor;
        this.calls = calls;
        this.subscriptions = subscriptions;
    }

    /**
     * Listens to channels, over a connection of its own, until that ends, is repaired, closed, or silent for 60
     * command timeouts, in spite of {@link #pingSubscriptions} where these are longer than ten seconds: a node that
     * vanished without a word is silent, too. To be called again then. Blocks its thread.
     * {@link Subscriptions#end} also ends it.
     */
    public void subscribe(JedisPubSub subscription, String... channels) {
        if (subscriptions.isClosed()) {
            throw calls.unavailable("the connection was closed", null);
        }
        // A new client would end this subscription again.
        supervisor.awaitRepair(settings.commandTimeout());
        if (!supervisor.isConnected()) {
            throw calls.unavailable("not connected: " + supervisor.lastError(), null);
        }
        HostAndPort node = supervisor.primaries().entrance().get();
        try {
            subscriptions.run(node, Clients.config(entry, settings), own -> {}, subscription, channels);
        } catch (JedisException e) {
            if (e instanceof JedisConnectionException) {
                supervisor.subscriptionLost(node);
            }
            throw calls.unavailable(e.getMessage(), e);
        }
    }

    /** Pings all subscriptions, to detect dead connections; to be called about every ten seconds. */
    public void pingSubscriptions() {
        subscriptions.pingAll();
    }
}
