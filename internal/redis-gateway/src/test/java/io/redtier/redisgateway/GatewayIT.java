package io.redtier.redisgateway;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.ReservedPorts;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.Response;

/** Clients that can't reach the nodes of a Redis Cluster themselves. */
class GatewayIT {

    private static final int NODES = 3;
    private static final int SLOTS = 16384;

    @TempDir
    Path directory;

    private final List<RedisProcess> nodes = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();
    private Gateway gateway;

    @BeforeEach
    void start() throws IOException {
        StringBuilder routes = new StringBuilder();
        for (int i = 0; i < NODES; i++) {
            Path own = Files.createDirectory(directory.resolve("node-" + i));
            RedisProcess node = RedisProcess.start(own, "--cluster-enabled", "yes");
            nodes.add(node);
            ports.add(ReservedPorts.next());
            int port = ports.get(i);
            routes.append(i == 0 ? "" : ",")
                    .append("{\"listen\":" + port + ",\"outside\":" + port + ",\"host\":\"" + node.host()
                            + "\",\"port\":6379,\"node\":true}");
            try (Jedis jedis = new Jedis(node.host(), 6379)) {
                jedis.clusterAddSlotsRange(SLOTS * i / NODES, SLOTS * (i + 1) / NODES - 1);
                jedis.clusterMeet(nodes.get(0).host(), 6379);
            }
        }
        nodes.forEach(node -> {
            try (Jedis jedis = new Jedis(node.host(), 6379)) {
                eventually("they form a cluster")
                        .until(() -> jedis.clusterInfo().contains("cluster_state:ok"));
            }
        });
        gateway = Gateway.start(Map.of(
                "REDTIER_LISTEN_HOST",
                "127.0.0.1",
                "REDTIER_GATEWAY",
                "{\"host\":\"127.0.0.1\",\"routes\":[" + routes + "]}"));
    }

    @AfterEach
    void stop() {
        gateway.close();
        nodes.forEach(RedisProcess::close);
    }

    @Test
    void clientsFindAllNodes() {
        Set<String> outside =
                new TreeSet<>(ports.stream().map(port -> "127.0.0.1:" + port).toList());

        try (RedisClusterClient client = RedisClusterClient.builder()
                .nodes(Set.of(new HostAndPort("127.0.0.1", ports.get(0))))
                .build()) {
            IntStream.range(0, 100).forEach(i -> client.set("key-" + i, "value-" + i));

            assertThat(IntStream.range(0, 100).filter(i -> !("value-" + i).equals(client.get("key-" + i))))
                    .isEmpty();
            assertThat(client.getClusterNodes().keySet()).isEqualTo(outside);
        }
    }

    @Test
    void whatClientsStoreComesBackAsItWas() {
        String address = nodes.get(1).host() + ":6379";
        String large = "\r\n-MOVED 1 " + address + "\r\n".repeat(200_000);
        try (Jedis jedis = new Jedis("127.0.0.1", ports.get(0));
                Pipeline pipeline = jedis.pipelined()) {
            // Slot 0 is the first node's.
            pipeline.set("{06S}a", address);
            pipeline.set("{06S}b", large);
            Response<String> before = pipeline.get("{06S}a");
            Response<Object> topology = pipeline.sendCommand(Command.CLUSTER, "NODES");
            Response<String> after = pipeline.get("{06S}b");
            pipeline.sync();

            assertThat(before.get()).isEqualTo(address);
            assertThat(new String((byte[]) topology.get(), StandardCharsets.UTF_8))
                    .contains("127.0.0.1:" + ports.get(1))
                    .doesNotContain(address);
            assertThat(after.get()).isEqualTo(large);
        }
    }

    @Test
    void rewritesOnlyTheTopologyInEachStateOfAConnection() throws IOException {
        String stored = "stored-" + nodes.get(0).host() + ":6379";
        String reads = "GET {06S}a,CLUSTER NODES,GET {06S}a";
        try (Jedis jedis = nodes.get(0).connect()) {
            jedis.set("{06S}a", stored);
        }
        for (String pipeline : List.of(
                "HELLO 3,SUBSCRIBE a b,SUBSCRIBE,SSUBSCRIBE {06S}c,PUBLISH a news," + reads,
                "SUBSCRIBE a b,PSUBSCRIBE c*,PING,CLUSTER NODES,UNSUBSCRIBE,PUNSUBSCRIBE," + reads,
                "SSUBSCRIBE {06S}c,UNSUBSCRIBE,RESET," + reads,
                "SUBSCRIBE a b,UNSUBSCRIBE,UNSUBSCRIBE," + reads,
                "MULTI,UNSUBSCRIBE a b,EXEC,CLUSTER NODES,GET {06S}a,GET {06S}a",
                "HELLO 3,MULTI,PSUBSCRIBE a*,EXEC,UNSUBSCRIBE," + reads,
                "CLIENT REPLY OFF,SUBSCRIBE a,UNSUBSCRIBE,CLIENT REPLY ON," + reads,
                "MULTI,CLUSTER NODES,DISCARD,MULTI,MULTI," + reads + ",EXEC",
                "CLIENT REPLY OFF,CLUSTER NODES,CLIENT REPLY ON,CLIENT REPLY SKIP,PING," + reads)) {
            String replies = repliesTo(pipeline);

            assertThat(replies)
                    .as(pipeline)
                    .contains("127.0.0.1:" + ports.get(0) + "@")
                    .doesNotContain(":6379@");
            assertThat(replies.split(stored, -1)).as(pipeline).hasSize(3);
        }
    }

    @Test
    void rewritesTheTopologyAfterTheServerHasRefusedToTurnRepliesOff() {
        try (Jedis jedis = new Jedis("127.0.0.1", ports.get(0))) {
            jedis.aclSetUser("default", "-client|reply");

            assertThatThrownBy(() -> jedis.sendCommand(Command.CLIENT, "REPLY", "OFF"))
                    .hasMessageContaining("NOPERM");

            assertThat(jedis.clusterNodes()).doesNotContain(":6379@");
        }
    }

    private String repliesTo(String pipeline) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", ports.get(0))) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write((pipeline + ",QUIT,").replace(",", "\r\n").getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
