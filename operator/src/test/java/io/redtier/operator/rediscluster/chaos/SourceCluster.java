package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.eventually;

import io.redtier.operator.rediscluster.sharding.Slots;
import io.redtier.testredis.RedisProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisException;

/** A real Redis Cluster that Redtier did not start: two uneven shards, of which the first has a replica. */
final class SourceCluster implements AutoCloseable {

    static final List<String> SLOTS = List.of("0-5000,16000-16383", "5001-15999");
    private static final String PASSWORD = "of-the-source";

    private final List<RedisProcess> nodes = new ArrayList<>();

    SourceCluster(Path directory) {
        for (int i = 0; i < 3; i++) {
            nodes.add(RedisProcess.withPassword(
                    directory,
                    PASSWORD,
                    "--cluster-enabled",
                    "yes",
                    "--cluster-config-file",
                    "nodes-" + i + ".conf",
                    "--dbfilename",
                    "dump-" + i + ".rdb",
                    "--masterauth",
                    PASSWORD));
            String host = nodes.get(i).host();
            on(
                    i,
                    jedis -> jedis.configSet(Map.of(
                            "cluster-announce-ip",
                            host,
                            "replica-announce-ip",
                            host,
                            "repl-diskless-sync-delay",
                            "0")));
        }
        for (int i = 0; i < SLOTS.size(); i++) {
            for (int[] range : Slots.parseAll(SLOTS.get(i)).ranges()) {
                on(i, jedis -> jedis.clusterAddSlotsRange(range));
            }
            String next = nodes.get(i + 1).host();
            on(i, jedis -> jedis.clusterMeet(next, 6379));
        }
        awaitOn(2, jedis -> "OK".equals(jedis.clusterReplicate(on(0, Jedis::clusterMyId))));
        awaitOn(2, jedis -> jedis.info("replication").contains("master_link_status:up"));
        for (int i = 0; i < 3; i++) {
            awaitOn(
                    i,
                    jedis -> jedis.clusterInfo().contains("cluster_state:ok")
                            && jedis.clusterNodes().contains("slave"));
        }
    }

    /** Returns the Secret and the ExternalRedis {@code legacy}. */
    String manifests(String namespace) {
        return """
                apiVersion: v1
                kind: Secret
                metadata: {name: legacy, namespace: %1$s, labels: {redtier.io/use: allowed}}
                stringData: {password: %2$s}
                ---
                apiVersion: redtier.io/v1alpha1
                kind: ExternalRedis
                metadata: {name: legacy, namespace: %1$s, labels: {redtier.io/use: allowed}}
                spec: {mode: Cluster, endpoints: [{host: %3$s}], auth: {secretRef: {name: legacy}}}
                """.formatted(namespace, PASSWORD, nodes.get(1).host());
    }

    RedisClusterClient client() {
        return RedisClusterClient.builder()
                .nodes(nodes.stream()
                        .map(node -> new HostAndPort(node.host(), 6379))
                        .collect(Collectors.toSet()))
                .clientConfig(DefaultJedisClientConfig.builder()
                        .serverDefaultProtocol()
                        .timeoutMillis(20_000)
                        .password(PASSWORD)
                        .build())
                .build();
    }

    /** Makes the replica the primary of the first shard, without losing a write. */
    void switchOver() {
        on(2, Jedis::clusterFailover);
        awaitOn(2, jedis -> jedis.info("replication").contains("role:master"));
    }

    /** Gives an empty slot to a primary: 0 or 1. */
    void moveSlot(int slot, int to) {
        String owner = on(to, Jedis::clusterMyId);
        on(to, jedis -> jedis.clusterSetSlotImporting(slot, on(1 - to, Jedis::clusterMyId)));
        on(to, jedis -> jedis.clusterSetSlotNode(slot, owner));
        on(1 - to, jedis -> jedis.clusterSetSlotNode(slot, owner));
    }

    <T> T on(int node, Function<Jedis, T> command) {
        try (Jedis jedis = nodes.get(node).connect()) {
            return command.apply(jedis);
        }
    }

    private void awaitOn(int node, Function<Jedis, Boolean> condition) {
        eventually("Redis node " + node + " of the source")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> on(node, condition));
    }

    void kill() {
        nodes.forEach(RedisProcess::close);
    }

    @Override
    public void close() {
        kill();
    }
}
