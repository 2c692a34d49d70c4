package io.redtier.operator.rediscluster.redis;

import io.redtier.operator.rediscluster.plan.NodeView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.ClientType;

/** Reads and disconnects the clients of a Redis node. Stateless. */
public final class ClientList {

    private ClientList() {}

    /**
     * Disconnects ordinary and subscribed clients.
     *
     * @param select returns filters of CLIENT KILL for a reply to CLIENT LIST
     * @throws redis.clients.jedis.exceptions.JedisException if the Redis node does not answer
     */
    public static void disconnect(
            Connections connections,
            NodeView node,
            ClusterCredentials credentials,
            Function<String, List<List<String>>> select) {
        try (Jedis jedis = connections.redis(node.ip(), credentials)) {
            NodeIdentity.require(jedis, node.pod(), node.uid());
            for (ClientType type : List.of(ClientType.NORMAL, ClientType.PUBSUB)) {
                List<List<String>> filters = select.apply(jedis.clientList(type));
                try (Pipeline pipeline = jedis.pipelined()) {
                    for (List<String> filter : filters) {
                        pipeline.sendCommand(Command.CLIENT, "KILL", "TYPE", type.name(), filter.get(0), filter.get(1));
                    }
                }
            }
        }
    }

    /** Returns the fields of each client in a reply to CLIENT LIST. */
    public static List<Map<String, String>> parse(String reply) {
        return reply.lines()
                .filter(line -> !line.isBlank())
                .map(ClientList::fields)
                .toList();
    }

    private static Map<String, String> fields(String client) {
        Map<String, String> fields = new HashMap<>();
        for (String field : client.split(" ", -1)) {
            int equals = field.indexOf('=');
            if (equals > 0) {
                fields.put(field.substring(0, equals), field.substring(equals + 1));
            }
        }
        return fields;
    }
}
