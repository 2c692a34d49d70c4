package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.users.AclCache;
import io.redtier.operator.rediscluster.users.NodeUsers;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.ServerLine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Replicas may ask for whatever they need to copy a primary, by all ways that servers have for it. */
class FullCopyIT {

    private final Connections connections = new Connections(Duration.ofSeconds(10), Duration.ofSeconds(20));

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @NeedsServers(ServerLine.VALKEY_8_0)
    void succeedsOverTheTwoChannelsOfValkey(boolean passwords) throws Exception {
        RedisCluster cluster = Specs.sentinel();
        cluster.getSpec().getAuth().setEnabled(passwords);
        cluster.getSpec().setConfig(Map.of("dual-channel-replication-enabled", "yes", "repl-diskless-sync", "yes"));
        ClusterCredentials credentials = access(cluster, passwords);
        try (LocalPods pods = new LocalPods(directory, cluster, ServerLine.VALKEY_8_0.path())) {
            pods.start("shop-0");
            pods.start("shop-1");
            awaitAnswers(pods, "shop-0", credentials);
            awaitAnswers(pods, "shop-1", credentials);
            try (Jedis primary = connections.redis(pods.ip("shop-0"), credentials);
                    Jedis replica = connections.redis(pods.ip("shop-1"), credentials)) {
                primary.replicaofNoOne();
                primary.set("order", "42");

                replica.replicaof(pods.ip("shop-0"), 6379);

                eventually("the replica has a full copy").untilAsserted(() -> assertThat(replica.info("replication"))
                        .as(pods.log("shop-1"))
                        .contains("master_link_status:up"));
                assertThat(replica.get("order")).isEqualTo("42");
                assertThat(pods.log("shop-1")).contains("RDB channel");
            }
        }
    }

    @Test
    void nodesOfAnEarlierVersionGetTheRightsWhileTheyRun() throws Exception {
        RedisCluster cluster = Specs.sharded();
        cluster.getSpec().getAuth().setEnabled(false);
        ClusterCredentials credentials = access(cluster, false);
        try (LocalPods pods = new LocalPods(directory, cluster)) {
            pods.start("shop-0");
            awaitAnswers(pods, "shop-0", credentials);
            try (Jedis node = connections.redis(pods.ip("shop-0"), credentials)) {
                String key = node.configGet(ReplicationKey.DIRECTIVE).get(ReplicationKey.DIRECTIVE);
                node.aclSetUser(Owner.REPLICATION.user(), "-sync");
                NodeUsers users = new NodeUsers(connections);
                try {
                    users.allowReplication(pods.refs(false), credentials, new AclCache());
                } finally {
                    users.stop();
                }

                assertThat(node.aclDryRun(Owner.REPLICATION.user(), "SYNC")).isEqualTo("OK");
                assertThat(node.configGet(ReplicationKey.DIRECTIVE))
                        .as("the key of its shard")
                        .containsEntry(ReplicationKey.DIRECTIVE, key);
                try (Jedis replica = new Jedis(pods.ip("shop-0"), 6379)) {
                    assertThat(replica.auth(Owner.REPLICATION.user(), key)).isEqualTo("OK");
                }
            }
        }
    }

    private static ClusterCredentials access(RedisCluster cluster, boolean passwords) {
        return new ClusterCredentials(
                "shop",
                cluster.getMetadata().getUid(),
                "shop",
                Optional.of(LocalPods.PASSWORD).filter(password -> passwords),
                Optional.of(LocalPods.USERS.internal()).filter(users -> passwords));
    }

    private void awaitAnswers(LocalPods pods, String pod, ClusterCredentials credentials) {
        eventually(pod + " answers")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> {
                    connections.redis(pods.ip(pod), credentials).close();
                    return true;
                });
    }
}
