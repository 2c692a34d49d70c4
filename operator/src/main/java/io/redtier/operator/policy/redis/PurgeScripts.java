package io.redtier.operator.policy.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.status.Brief;
import io.redtier.runtime.contract.UnsentMessages;
import java.util.List;
import org.jboss.logging.Logger;
import redis.clients.jedis.exceptions.JedisDataException;

/** Runs the library's scripts that purge caches, and publishes what the server does not let them publish. Thread-safe. */
record PurgeScripts(EndpointConnections connections) {

    private static final Logger LOG = Logger.getLogger(PurgeScripts.class);

    void run(ClusterEndpoint endpoint, LuaCall call) {
        UnsentMessages.in(connections.evalRaw(endpoint, call))
                .ifPresent(unsent -> publish(endpoint, call.keys(), unsent));
    }

    /** A rejected message is no failure, because each retry would purge the cache again, and be rejected again. */
    private void publish(ClusterEndpoint endpoint, List<String> keys, UnsentMessages unsent) {
        try {
            unsent.messages().forEach(message -> connections.publish(endpoint, keys, unsent.channel(), message));
        } catch (JedisDataException e) {
            LOG.warnf(
                    "%s rejected the message of a purge, so near caches may serve purged values until their ttl ends;"
                            + " allow the operator's user to publish on the channel %s (%s)",
                    endpoint.host(), new String(unsent.channel(), UTF_8), Brief.quote(e.getMessage()));
        }
    }
}
