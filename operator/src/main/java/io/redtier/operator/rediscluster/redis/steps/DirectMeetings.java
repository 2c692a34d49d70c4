package io.redtier.operator.rediscluster.redis.steps;

import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.rediscluster.sharding.ShardNode;
import io.redtier.operator.rediscluster.sharding.ShardStep.MeetAll;
import io.redtier.runtime.protocol.ClusterNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** Executes {@link MeetAll}. Stateless. */
final class DirectMeetings {

    private DirectMeetings() {}

    /** @param open connects to a Redis node and verifies its identity */
    static void execute(MeetAll step, Function<ShardNode, Jedis> open) {
        List<ShardNode> nodes = step.nodes();
        List<Jedis> connections = new ArrayList<>();
        try {
            nodes.forEach(node -> connections.add(open.apply(node)));
            for (int i = 0; i < nodes.size(); i++) {
                Jedis jedis = connections.get(i);
                cancelHandshakes(jedis, nodes);
                for (ShardNode other : nodes.subList(i + 1, nodes.size())) {
                    if (!nodes.get(i).isLinkedWith(other)) {
                        jedis.clusterMeet(other.ip(), RedisPorts.REDIS);
                    }
                }
            }
        } finally {
            connections.forEach(Jedis::close);
        }
    }

    /**
     * A handshake expires only after the node timeout. One with a deleted pod would join this cluster to whichever Redis
     * node gets that address next.
     */
    private static void cancelHandshakes(Jedis jedis, List<ShardNode> members) {
        ClusterNode.parseAll(jedis.clusterNodes()).stream()
                .filter(node -> node.has("handshake"))
                .filter(node -> members.stream().noneMatch(member -> member.ip().equals(node.ip())))
                .forEach(node -> {
                    try {
                        jedis.clusterForget(node.id());
                    } catch (JedisDataException e) {
                        if (!String.valueOf(e.getMessage()).contains("Unknown node")) {
                            throw e;
                        }
                    }
                });
    }
}
