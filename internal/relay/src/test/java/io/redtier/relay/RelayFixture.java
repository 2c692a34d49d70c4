package io.redtier.relay;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.relay.api.RelayClient;
import io.redtier.relay.api.RelayConfig;
import io.redtier.relay.api.RelayConfig.Login;
import io.redtier.relay.api.RelayConfig.Shard;
import io.redtier.relay.api.RelayConfig.Source;
import io.redtier.relay.api.RelayConfig.Target;
import io.redtier.relay.api.RelayStatus.Problem;
import io.redtier.relay.api.RelayStatus.Reason;
import io.redtier.relay.api.RelayStatus.ShardStatus;
import io.redtier.relay.api.RelayStatus.State;
import io.redtier.testredis.RedisNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.exceptions.JedisException;

/** A relay in the test's process, between real servers. */
abstract class RelayFixture {
    static final int PORT = 7000;
    static final String NODE_KEY = "key-of-the-nodes";
    static final String OPERATOR_KEY = "key-of-the-operator";

    @TempDir
    Path directory;

    final String host = RedisNode.loopbackAddress();
    Source source;
    Target target = target(null, 0, 0);
    List<Shard> shards = List.of(new Shard(PORT, null, null));
    List<String> approved = List.of();

    private final List<RedisNode> servers = new ArrayList<>();
    private Relay relay;

    @AfterEach
    void stop() {
        stopRelay();
        servers.forEach(RedisNode::close);
    }

    static ConditionFactory await() {
        return eventually().pollInterval(Duration.ofMillis(50)).ignoreExceptionsInstanceOf(JedisException.class);
    }

    static Target target(Path certificate, int maxRdbVersion, long maxDataBytes) {
        return new Target(
                OPERATOR_KEY,
                List.of(RelayConfig.hash(NODE_KEY)),
                certificate == null ? null : certificate.toString(),
                maxRdbVersion,
                0,
                maxDataBytes);
    }

    static Source standalone(RedisNode server, Login login) {
        return new Source("Standalone", List.of(server.address()), login, null, null, null);
    }

    RedisNode redis(String... configuration) throws IOException {
        return server("redis-server", configuration);
    }

    RedisNode server(String program, String... configuration) throws IOException {
        RedisNode server = new RedisNode(directory, program, configuration);
        servers.add(server);
        return server;
    }

    RedisNode follower(int port) throws IOException {
        return follower("redis-server", port);
    }

    RedisNode follower(String program, int port, String... configuration) throws IOException {
        return server(
                program,
                Stream.concat(
                                Stream.of(
                                        "replicaof " + host + " " + port,
                                        "masteruser redtier-replication",
                                        "masterauth " + NODE_KEY),
                                Stream.of(configuration))
                        .toArray(String[]::new));
    }

    RelayConfig config() {
        return new RelayConfig(source, target, shards, approved);
    }

    void writeConfig() throws IOException {
        Path next = Files.writeString(directory.resolve("next.json"), config().toJson());
        Files.move(next, directory.resolve("relay.json"), StandardCopyOption.ATOMIC_MOVE);
    }

    void startRelay() throws IOException {
        writeConfig();
        relay = Relay.start(
                Map.of(RelayConfig.VARIABLE, directory.resolve("relay.json").toString(), "REDTIER_LISTEN_HOST", host));
    }

    void stopRelay() {
        if (relay != null) {
            relay.close();
        }
    }

    RelayClient operator() throws IOException {
        return RelayClient.connect(host, PORT, OPERATOR_KEY, null, Duration.ofSeconds(60));
    }

    void applyConfig() throws IOException {
        try (RelayClient client = operator()) {
            client.apply(config());
            assertThat(client.status().config()).isEqualTo(config().digest());
        }
    }

    ShardStatus status(int shard) throws IOException {
        try (RelayClient client = operator()) {
            return client.status().shards().get(shard);
        }
    }

    Problem awaitProblem(int shard, Reason reason) {
        Problem[] found = {null};
        await().untilAsserted(() -> {
            found[0] = status(shard).problem();
            assertThat(found[0]).isNotNull().extracting(Problem::reason).isEqualTo(reason);
        });
        return found[0];
    }

    /** Waits until the follower has the primary's data, and the relay knows it. */
    void awaitInSync(int shard, RedisNode primary, RedisNode follower) {
        await().untilAsserted(() -> {
            ShardStatus status = status(shard);
            assertThat(status.problem()).isNull();
            assertThat(status.copied()).isTrue();
            assertThat(status.sourceKeys()).isEqualTo(primary.keys());
            assertThat(status.links())
                    .anyMatch(link -> link.node().equals(follower.host)
                            && link.state() == State.Streaming
                            && link.lagBytes() == 0);
            assertThat(follower.keys()).isEqualTo(primary.keys());
            assertThat(follower.info("master_replid")).isEqualTo(primary.info("master_replid"));
        });
    }
}
