package io.redtier.operator.migration;

import static io.redtier.operator.externalredis.ForeignServers.PASSWORD;
import static io.redtier.testredis.Waits.eventually;

import io.redtier.crds.externalredis.ExternalEndpoint;
import io.redtier.crds.externalredis.ExternalRedisSpec;
import io.redtier.crds.externalredis.ExternalSentinel;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.operator.connection.NodeConnector;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.externalredis.ExternalAccess;
import io.redtier.operator.externalredis.ExternalAccess.Login;
import io.redtier.operator.externalredis.ExternalNodes;
import io.redtier.operator.externalredis.ForeignServers;
import io.redtier.operator.externalredis.Obstacle;
import io.redtier.operator.externalredis.Servers;
import io.redtier.operator.leaderelection.Fence;
import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.Waits;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Real sources, and real replicas of them in place of a RedisCluster and its relay. */
abstract class MigrationFixture {

    static final SourceFence FENCE = SourceFence.of("the-uid");

    /** The rules that docs/migrate.md gives for the user of the source. */
    static final String COPY_RULES =
            "+ping +info +psync +replconf +cluster|info +cluster|nodes +cluster|shards +cluster|slots";

    static final String FENCE_RULES = "+config|get +config|set";

    private static final Servers SERVERS = new Servers(new NodeConnector(Waits.LIMIT, Waits.LIMIT, Fence.open()));

    @TempDir
    Path directory;

    ForeignServers servers;
    final List<RedisProcess> others = new ArrayList<>();
    final SteppedClock clock = new SteppedClock();

    @BeforeEach
    void prepare() {
        servers = new ForeignServers(directory);
    }

    @AfterEach
    void stop() {
        others.forEach(RedisProcess::close);
        servers.close();
    }

    RedisProcess primary() {
        return servers.redis("--repl-diskless-sync-delay", "0");
    }

    /** Starts a replica that the source's credentials do not open, and that no sentinel promotes. */
    RedisProcess copyOf(RedisProcess source, String... more) {
        on(source, jedis -> jedis.configSet("repl-diskless-sync-delay", "0"));
        List<String> arguments = new ArrayList<>(List.of(
                "--replicaof",
                source.host(),
                "6379",
                "--masterauth",
                PASSWORD,
                "--replica-priority",
                "0",
                "--dbfilename",
                "copy-" + others.size() + ".rdb"));
        arguments.addAll(List.of(more));
        RedisProcess copy = RedisProcess.withPassword(directory, "of-the-copy", arguments.toArray(String[]::new));
        others.add(copy);
        awaitLink(copy);
        return copy;
    }

    static void awaitLink(RedisProcess replica) {
        until(() -> on(replica, jedis -> jedis.info("replication")), info -> info.contains("master_link_status:up"));
    }

    static ExternalNodes external(Mode mode, String host) {
        return external(mode, host, new Login(null, PASSWORD));
    }

    static ExternalNodes external(Mode mode, String host, Login login) {
        ExternalEndpoint endpoint = new ExternalEndpoint();
        endpoint.setHost(host);
        ExternalRedisSpec spec = new ExternalRedisSpec();
        spec.setMode(mode);
        spec.setEndpoints(List.of(endpoint));
        spec.setSentinel(new ExternalSentinel());
        spec.getSentinel().setPrimaryName("mymaster");
        Login sentinels = new Login(null, ForeignServers.SENTINEL_PASSWORD);
        return new ExternalNodes(
                SERVERS,
                spec,
                new ExternalAccess(Optional.of(login), Optional.of(sentinels), Map.of(), Transport.PLAIN, List.of()));
    }

    /** Creates a user with exactly these rules. */
    static Login user(String rules, RedisProcess... nodes) {
        for (RedisProcess node : nodes) {
            on(node, jedis -> jedis.aclSetUser("mover", ("reset on >secret " + rules).split(" ")));
        }
        return new Login("mover", "secret");
    }

    static <T> T on(RedisProcess redis, Function<Jedis, T> command) {
        try (Jedis jedis = redis.connect()) {
            return command.apply(jedis);
        }
    }

    static String setting(RedisProcess redis, String directive) {
        return on(redis, jedis -> jedis.configGet(directive).get(directive));
    }

    static <T> T until(Callable<T> attempt, Predicate<T> done) {
        return eventually()
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .until(attempt, done);
    }

    /** Advances the cut-over, skipping its delays, until its condition has this reason. */
    CutOverProgress advanceTo(String reason, CutOver cutOver, ExternalNodes source, CutOverTarget target) {
        return until(
                () -> {
                    clock.now = clock.now.plus(Duration.ofHours(1));
                    return cutOver.advance(source, target);
                },
                progress -> progress.condition().reason().equals(reason));
    }

    static final class SteppedClock extends Clock {
        Instant now = Instant.parse("2027-01-01T00:00:00Z");

        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }

    /** Replicas that are promoted with REPLICAOF NO ONE. */
    static class Copies implements CutOverTarget {
        final List<RedisProcess> nodes;
        final DataGate gate = new DataGate();
        List<String> slots = List.of();
        String committed;

        Copies(RedisProcess... nodes) {
            this.nodes = List.of(nodes);
        }

        @Override
        public List<String> slots() {
            return slots;
        }

        @Override
        public Node open(int shard) throws Obstacle {
            return new Node("copy-" + shard, nodes.get(shard).connect());
        }

        @Override
        public PromotionGate gate() {
            return gate;
        }

        @Override
        public boolean isCommitted() {
            return committed != null;
        }

        @Override
        public void commit(String writeCounters) throws Obstacle {
            committed = writeCounters;
        }

        @Override
        public void promote() {
            nodes.forEach(node -> on(node, Jedis::replicaofNoOne));
        }
    }
}
