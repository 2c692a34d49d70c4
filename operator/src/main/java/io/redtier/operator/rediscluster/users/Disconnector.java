package io.redtier.operator.rediscluster.users;

import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.Connections;
import io.redtier.operator.rediscluster.redis.NodeIdentity;
import io.redtier.operator.rediscluster.redis.ParallelCalls;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jboss.logging.Logger;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.ClientKillParams;

/** Closes the connections of users on the pods of one RedisCluster. Thread-safe. */
record Disconnector(Connections connections, ParallelCalls calls, ClusterCredentials credentials) {

    private static final Logger LOG = Logger.getLogger(Disconnector.class);

    /** Disconnects these users of each pod, and reports each success to {@code done}, from several threads. */
    void disconnect(Map<PodRef, List<String>> users, List<PodRef> sentinels, BiConsumer<PodRef, String> done) {
        calls.ask(List.copyOf(users.keySet()), pod -> {
            try (Jedis jedis = sentinels.contains(pod)
                    ? connections.sentinel(pod.ip(), credentials)
                    : connections.redis(pod.ip(), credentials)) {
                NodeIdentity.require(jedis, pod.name(), pod.uid());
                for (String user : users.get(pod)) {
                    jedis.clientKill(new ClientKillParams().user(user).skipMe(ClientKillParams.SkipMe.YES));
                    done.accept(pod, user);
                }
                return true;
            } catch (JedisException e) {
                LOG.warnf("Cannot close the connections of %s at %s yet: %s", pod.name(), pod.ip(), e.getMessage());
                return false;
            }
        });
    }
}
