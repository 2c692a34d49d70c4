package io.redtier.operator.rediscluster.redis;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.connection.LiveNodes;
import io.redtier.operator.connection.LiveNodes.Identity;
import io.redtier.operator.connection.NodeConnector;
import io.redtier.operator.leaderelection.Fence;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.model.Passwords;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisAccessControlException;

/**
 * Opens connections with the operator's time limits, as the operator's own user where the node knows it and as the
 * default one where it does not: one that was started before there was such a user, or whose password was replaced in
 * its Secret. No address is shown a password unless it is that of a pod of the RedisCluster now. Thread-safe; what it
 * returns is not.
 */
@ApplicationScoped
public class Connections {

    private static final Logger LOG = Logger.getLogger(Connections.class);

    private final NodeConnector connector;
    private final ConnectionCache standing = new ConnectionCache();
    private final BiPredicate<ClusterCredentials, String> isOwn;

    @Inject
    public Connections(NodeConnector connector, KubernetesClient client) {
        this(connector, ownPods(new LiveNodes(client)));
    }

    public Connections(Duration connectTimeout, Duration readTimeout) {
        this(new NodeConnector(connectTimeout, readTimeout, Fence.open()), (credentials, ip) -> true);
    }

    /** @param isOwn whether an address is that of a pod of the RedisCluster */
    Connections(NodeConnector connector, BiPredicate<ClusterCredentials, String> isOwn) {
        this.connector = connector;
        this.isOwn = isOwn;
    }

    static BiPredicate<ClusterCredentials, String> ownPods(LiveNodes live) {
        return (credentials, ip) -> live.addresses(
                        new Identity(credentials.namespace(), credentials.clusterName(), credentials.clusterUid()),
                        Set.of(ip))
                .contains(ip);
    }

    /**
     * Those that are open already. They are the only way to a node that has as many clients as it may have, so what can
     * help it goes by them.
     */
    ConnectionCache standing() {
        return standing;
    }

    /**
     * To the Redis of a data pod.
     *
     * @throws redis.clients.jedis.exceptions.JedisException if it does not answer in time, refuses the password, or is
     *     no pod of the RedisCluster
     */
    public Jedis redis(String ip, ClusterCredentials credentials) {
        return open(new HostAndPort(ip, RedisPorts.REDIS), credentials);
    }

    /**
     * To the Sentinel of a sentinel pod.
     *
     * @throws redis.clients.jedis.exceptions.JedisException as above
     */
    public Jedis sentinel(String ip, ClusterCredentials credentials) {
        return open(new HostAndPort(ip, RedisPorts.SENTINEL), credentials);
    }

    private Jedis open(HostAndPort node, ClusterCredentials credentials) {
        if (credentials.isSecret() && !isOwn.test(credentials, node.getHost())) {
            throw new JedisAccessControlException(node.getHost() + " is not the address of a pod of RedisCluster "
                    + credentials.clusterName() + " any more");
        }
        for (String password : ofOperator(credentials)) {
            try {
                return connector.open(node, Owner.OPERATOR.user(), password, credentials.transport());
            } catch (JedisAccessControlException e) {
                LOG.debugf("%s does not know the operator's user yet", node.getHost());
            }
        }
        String user = credentials.administrator().equals(Passwords.DEFAULT_USER) ? null : credentials.administrator();
        return connector.open(node, user, credentials.password().orElse(null), credentials.transport());
    }

    /** A node that was silent when it was replaced knows the previous one. */
    private static List<String> ofOperator(ClusterCredentials credentials) {
        return credentials.internal().stream()
                .flatMap(passwords ->
                        Stream.concat(Stream.of(passwords.of(Owner.OPERATOR)), passwords.former().stream()))
                .toList();
    }
}
