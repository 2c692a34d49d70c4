package io.redtier.runtime.redis;

import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt of the {@link ClientSupervisor} to find a working client. A timeout alone is no reason for a new client, because Redis
 * may be busy or have paused writes. The old client stays if new connections lead to the same primary, unless its
 * subscriptions ignore a PING, which shows that open connections are cut off.
 */
final class Reconnect {
    private static final Logger LOG = LoggerFactory.getLogger(Reconnect.class);

    /** If the subscriptions answer this fast, the sentinels' word is enough, and Redis needs no new connection. */
    private static final Duration PROMPT = Duration.ofMillis(20);

    private final Supplier<Client> factory;
    private final Subscriptions subscriptions;
    private Client candidate;

    Reconnect(Supplier<Client> factory, Subscriptions subscriptions) {
        this.factory = factory;
        this.subscriptions = subscriptions;
    }

    /** Returns a new client that has answered. */
    Client connect() {
        candidate = factory.get();
        try {
            return candidate.connected();
        } catch (RuntimeException | Error e) {
            closeQuietly(candidate);
            throw e;
        }
    }

    /** Returns the old client if its primary still answers, and otherwise a new client. Ends the subscriptions that are silent. */
    Client keepOrConnect(Client old) {
        Subscriptions.Pings pings = subscriptions.ping(node -> true);
        if (old.hasSentinels() && pings.awaitAll(PROMPT) && !old.isDeposed()) {
            return old.kept();
        }
        Client fresh = connect();
        if (!fresh.hasSamePrimary(old) || !pings.disconnectSilent()) {
            return fresh;
        }
        closeQuietly(fresh);
        return old.kept();
    }

    /** Returns the primaries that the endpoints have named in this attempt, or null. */
    Primaries located() {
        return candidate == null ? null : candidate.primaries();
    }

    /** @param unused may be null */
    static void closeQuietly(Client unused) {
        if (unused == null) {
            return;
        }
        try {
            unused.jedis().close();
        } catch (RuntimeException e) {
            LOG.debug("a connection to Redis did not close cleanly", e);
        }
    }
}
