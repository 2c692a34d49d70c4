package io.redtier.operator.migration.follow;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SourceStatus;
import io.redtier.operator.externalredis.ForeignServers;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.status.ApprovalCase;
import io.redtier.operator.rediscluster.status.PluginApprovals;
import io.redtier.relay.Relay;
import io.redtier.relay.api.RelayClient;
import io.redtier.relay.api.RelayConfig;
import io.redtier.relay.api.RelayStatus;
import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** The relay's request passes through the status and the plugin, and the relay then replaces the copy in a real Redis. */
class ResyncApprovalIT {

    private static final int PORT = Following.relayPort(0);

    private final RedisCluster cluster = Specs.sentinel();

    @Test
    void anEmptySourceReplacesTheCopyAfterAnApprovalFromThePlugin(@TempDir Path directory) throws IOException {
        try (PluginApprovals plugin = new PluginApprovals(directory);
                ForeignServers servers = new ForeignServers(directory)) {
            RedisProcess full = servers.redis("--repl-diskless-sync-delay", "0");
            RedisProcess empty = servers.redis("--repl-diskless-sync-delay", "0");
            RedisProcess node = servers.redis("--masteruser", "redtier-replication", "--masterauth", "node");
            Path file = Files.writeString(
                    directory.resolve("relay.json"), config(full).toJson());
            Relay relay =
                    Relay.start(Map.of(RelayConfig.VARIABLE, file.toString(), "REDTIER_LISTEN_HOST", node.host()));
            try (relay;
                    Jedis source = full.connect();
                    Jedis copy = node.connect()) {
                source.set("key", "value");
                copy.replicaof(node.host(), PORT);
                eventually("the copy is complete")
                        .until(() -> apply(node, full).shards().get(0).lagMillis(), seen -> seen >= 0);

                full.close();
                StatusCondition request = eventually("the relay asks for an approval")
                        .until(
                                () -> CopyProgress.of(
                                                cluster,
                                                new SourceStatus(),
                                                apply(node, empty),
                                                List.of(),
                                                Instant.now())
                                        .condition(),
                                condition -> !condition.approvals().isEmpty());
                assertThat(copy.get("key")).isEqualTo("value");

                plugin.approve(ApprovalKind.ReplaceCopy, ApprovalCase.ofCondition(cluster, () -> Optional.of(request)));
                apply(node, empty);

                eventually("the copy is replaced")
                        .ignoreExceptionsInstanceOf(JedisDataException.class)
                        .until(() -> copy.dbSize(), seen -> seen == 0);
            }
        }
    }

    private RelayStatus apply(RedisProcess node, RedisProcess source) throws IOException {
        try (RelayClient client = RelayClient.connect(node.host(), PORT, "operator", null, Waits.LIMIT)) {
            client.apply(config(source));
            return client.status();
        }
    }

    private RelayConfig config(RedisProcess source) {
        RelayConfig.Login login = new RelayConfig.Login("default", ForeignServers.PASSWORD);
        return RelayConfigs.of(
                cluster,
                new RelayConfig.Source("Standalone", List.of(source.address()), login, null, null, null),
                new RelayConfig.Target("operator", List.of(RelayConfig.hash("node")), null, 0, 0, 0),
                new SourceRecord(Map.of()));
    }
}
