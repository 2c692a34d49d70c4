package io.redtier.runtime.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.cluster.ClusterExecutor;
import io.redtier.runtime.redis.cluster.ClusterNodes;
import io.redtier.runtime.redis.dispatch.BorrowedConnection;
import io.redtier.runtime.redis.dispatch.QueuedCall;
import io.redtier.runtime.redis.dispatch.WriteConnections;
import io.redtier.runtime.redis.dispatch.WritePause;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.health.NodeHealth;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.RedisClusters;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Builder;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisClusterException;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.providers.ClusterConnectionProvider;

/** What each kind of failure means for retries, for the caller's error, and for the circuit breaker of each kind of node. */
class FailureTableIT {
    private static final ConnectionSettings SETTINGS =
            new ConnectionSettings(Path.of("none"), Duration.ofMinutes(1), 16, true);

    private static final ClusterNodes nodes = new ClusterNodes();
    private static RedisServers servers;
    private static RedisServers.Server node;
    private static ClientSupervisor supervisor;
    private static ClusterConnectionProvider slots;
    private static ClusterExecutor shard;

    /** Which calls are sent again. */
    enum Retry {
        NONE,
        IDEMPOTENT,
        ALL;

        boolean includes(Repeat repeat) {
            return this == ALL || (this == IDEMPOTENT && repeat != Repeat.UNSAFE && repeat != Repeat.PATIENT_ONCE);
        }
    }

    /** What the circuit breaker records. */
    enum Effect {
        SUCCESS,
        NOTHING,
        FAILURE
    }

    /** The supervisor and the monitor are closed, because their probes would change the breakers. */
    @BeforeAll
    static void start() {
        servers = new RedisServers();
        node = servers.clusterNode();
        try (Jedis redis = node.connect()) {
            redis.configSet("cluster-announce-ip", "127.0.0.1");
        }
        RedisClusters.run(node, "ADDSLOTSRANGE", "0", "16383");
        eventually().until(() -> RedisClusters.run(node, "INFO"), info -> info.contains("cluster_state:ok"));
        ClusterEntry entry = Documents.standalone(node.address());
        supervisor = new ClientSupervisor(
                "shop",
                log -> Clients.create(entry, SETTINGS, new ClusterNodes(), log),
                new NodeHealth("shop"),
                new Subscriptions(SETTINGS.commandTimeout()),
                Map::of);
        eventually().until(supervisor::isTrusted);
        supervisor.close();
        slots =
                new ClusterConnectionProvider(
                        Set.of(HostAndPort.from(node.address())), Clients.config(entry, SETTINGS)) {
                    @Override
                    public void close() {}
                };
        shard = new ClusterExecutor(slots, SETTINGS, nodes);
        shard.close();
    }

    @AfterAll
    static void stop() throws IOException {
        slots.getNodes().values().forEach(pool -> pool.close());
        servers.close();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # Failure                   | Retry at once | In an outage | May have run | Breakers | Error
            timeout                     | IDEMPOTENT    | IDEMPOTENT   | true         | FAILURE  | Read timed out
            connection lost             | IDEMPOTENT    | IDEMPOTENT   | true         | FAILURE  | end of stream
            connection refused          | IDEMPOTENT    | ALL          | false        | FAILURE  | Failed to connect
            pool closed                 | ALL           | ALL          | false        | FAILURE  | Could not get
            no free connection          | NONE          | ALL          | false        | NOTHING  | earlier calls
            writes paused               | IDEMPOTENT    | ALL          | false        | NOTHING  | paused writes
            sender interrupted          | IDEMPOTENT    | IDEMPOTENT   | true         | NOTHING  | an interrupt
            unknown error of the client | IDEMPOTENT    | IDEMPOTENT   | true         | FAILURE  | unknown error
            illegal state of the client | IDEMPOTENT    | IDEMPOTENT   | true         | FAILURE  | illegal state
            READONLY replica            | ALL           | ALL          | false        | FAILURE  | READONLY
            LOADING the dataset         | ALL           | ALL          | false        | FAILURE  | LOADING
            WRONGPASS invalid           | ALL           | ALL          | false        | FAILURE  | WRONGPASS
            script on a Redis 6 replica | ALL           | ALL          | false        | FAILURE  | READONLY
            ERR no key 'LOADING'        | NONE          | NONE         | false        | SUCCESS  | no key
            ERR no key 'MISCONF'        | NONE          | NONE         | false        | SUCCESS  | no key
            NOREPLICAS too few          | NONE          | ALL          | false        | SUCCESS  | NOREPLICAS
            BUSY Redis is busy          | NONE          | ALL          | false        | SUCCESS  | BUSY
            BUSY Valkey is busy         | NONE          | ALL          | false        | SUCCESS  | BUSY
            BUSYGROUP exists            | NONE          | NONE         | false        | SUCCESS  | BUSYGROUP
            CLUSTERDOWN not served      | NONE          | ALL          | false        | SUCCESS  | CLUSTERDOWN
            NOSCRIPT not found          | NONE          | ALL          | false        | SUCCESS  | NOSCRIPT
            WRONGTYPE of value          | NONE          | NONE         | false        | SUCCESS  | WRONGTYPE
            OOM command not allowed     | NONE          | NONE         | false        | SUCCESS  | OOM
            """)
    void aFailureHasOneMeaning(
            String kind, Retry atOnce, Retry inOutage, boolean mayHaveRun, Effect effect, String message) {
        RuntimeException failure = failure(kind);
        for (Repeat repeat : Repeat.values()) {
            NodeHealth primary = primed(new NodeHealth("primary"));
            AtomicInteger sent = new AtomicInteger();

            RedisUnavailableException error = call(primary, repeat, () -> {
                sent.incrementAndGet();
                throw failure;
            });

            assertThat(sent).as("attempts of %s", repeat).hasValue(atOnce.includes(repeat) ? 2 : 1);
            assertThat(isRetriedInOutage(error, repeat))
                    .as("retry of %s", repeat)
                    .isEqualTo(inOutage.includes(repeat));
            assertThat(RedisConnection.mayHaveRun(error)).as("may have run").isEqualTo(mayHaveRun);
            assertThat(error).hasMessageContaining(message);
            assertThat(effect(primary)).as("primary, %s", repeat).isEqualTo(effect);
        }

        NodeHealth ofShard = primed(nodes.health(node.address()));
        RuntimeException fromShard = thrownBy(() -> shard.executeCommand(failing(failure)));
        assertThat(effect(ofShard)).as("shard").isEqualTo(effect);
        RedisUnavailableException error = call(new NodeHealth("cluster"), Repeat.PATIENT_ONCE, () -> {
            throw fromShard;
        });
        assertThat(isRetriedInOutage(error, Repeat.PATIENT_ONCE))
                .as("retry on a shard")
                .isEqualTo(inOutage == Retry.ALL);
        assertThat(RedisConnection.mayHaveRun(error))
                .as("may have run on a shard")
                .isEqualTo(mayHaveRun);

        NodeHealth replica = primed(new NodeHealth("replica"));
        Object reply = Replicas.ask(new Replicas.Replica(null, null, replica), client -> {
            throw failure;
        });
        assertThat(reply).isNull();
        assertThat(effect(replica)).as("replica").isEqualTo(effect);
    }

    /** The library's own failures come from the code that detects them. Any other kind is the text of an error reply. */
    private static RuntimeException failure(String kind) {
        return switch (kind) {
            case "timeout" -> new JedisConnectionException(new SocketTimeoutException("Read timed out"));
            case "connection lost" -> new JedisConnectionException("Unexpected end of stream.");
            case "connection refused" ->
                failedLoan(new JedisConnectionException("Failed to connect", new ConnectException()));
            case "pool closed" ->
                failedLoan(new JedisException("Could not get a resource", new IllegalStateException("Pool not open")));
            case "no free connection" -> thrownBy(() -> WriteConnections.acquire(new Semaphore(0), 0));
            case "writes paused" -> heldWrite();
            case "sender interrupted" -> thrownBy(new QueuedCall(null)::result);
            case "script on a Redis 6 replica" ->
                new JedisDataException(
                        "ERR Error running script (call to f_1): @user_script:1: @user_script: 1: -READONLY replica");
            case "unknown error of the client" -> new JedisException(kind);
            case "illegal state of the client" -> new IllegalStateException(kind);
            default -> kind.startsWith("CLUSTERDOWN") ? new JedisClusterException(kind) : new JedisDataException(kind);
        };
    }

    private static RuntimeException failedLoan(JedisException ofPool) {
        return thrownBy(() -> BorrowedConnection.of(() -> {
            throw ofPool;
        }));
    }

    private static RuntimeException heldWrite() {
        Semaphore resumed = new Semaphore(0);
        WritePause pause = new WritePause(
                Duration.ofMillis(1),
                () -> BorrowedConnection.of(slots::getConnection),
                connection -> resumed.acquireUninterruptibly());
        pause.suspect();
        try {
            return eventually().until(() -> thrownBy(pause::await), Objects::nonNull);
        } finally {
            resumed.release();
        }
    }

    private static CommandObject<Object> failing(RuntimeException failure) {
        return new CommandObject<>(new CommandArguments(Protocol.Command.GET).key("7"), new Builder<>() {
            @Override
            public Object build(Object reply) {
                throw failure;
            }
        });
    }

    private static RuntimeException thrownBy(ThrowingCallable call) {
        return catchThrowableOfType(RuntimeException.class, call);
    }

    private static RedisUnavailableException call(NodeHealth breaker, Repeat repeat, Supplier<Object> command) {
        GuardedCalls calls = new GuardedCalls("shop", SETTINGS, new SimpleMeterRegistry(), breaker, supervisor);
        return catchThrowableOfType(RedisUnavailableException.class, () -> calls.call(client -> command.get(), repeat));
    }

    private static boolean isRetriedInOutage(RedisUnavailableException error, Repeat repeat) {
        return new Retries(Duration.ofMinutes(1), supervisor, key -> null)
                        .begin("7", repeat)
                        .failed(error)
                >= 0;
    }

    /** Prepares a breaker so that a failure opens it, and a success ends its doubt about reads. */
    private static NodeHealth primed(NodeHealth breaker) {
        breaker.reset();
        breaker.failed(Failure.of(failure("connection lost")), 0, true);
        breaker.succeeded(0);
        breaker.succeeded(0);
        breaker.failed(Failure.of(failure("connection lost")), 0, true);
        return breaker;
    }

    private static Effect effect(NodeHealth primed) {
        if (!primed.isClosed()) {
            return Effect.FAILURE;
        }
        return primed.mayBePaused() ? Effect.SUCCESS : Effect.NOTHING;
    }
}
