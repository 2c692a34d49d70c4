package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.execution.LiveConfigSync;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Step.LabelRole;
import io.redtier.operator.rediscluster.plan.Switchover;
import io.redtier.operator.rediscluster.redis.steps.StepExecutor;
import io.redtier.operator.rediscluster.redis.steps.SwitchoverExecutor;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import io.redtier.operator.rediscluster.sentinel.Planner;
import io.redtier.operator.rediscluster.sentinel.TopologyHealth;
import io.redtier.operator.rediscluster.sentinel.TopologySpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Real Redis nodes and sentinels, and the planner and the executor that work on them, without Kubernetes. */
final class LocalSentinels implements AutoCloseable {

    static final List<String> SENTINELS = List.of("shop-sentinel-0", "shop-sentinel-1", "shop-sentinel-2");

    final LocalPods pods;
    private final TopologySpec spec;
    private final ClusterCredentials credentials;
    private final Connections connections = new Connections(Duration.ofSeconds(10), Duration.ofSeconds(20));
    private final TopologyObserver observer = new TopologyObserver(new ClusterMemory(), connections, Clock.systemUTC());
    private final StepExecutor executor = new StepExecutor(connections);
    private String primary = "";

    /** Starts the pods; {@link #untilHealthy} forms the RedisCluster. */
    LocalSentinels(Path directory, RedisCluster cluster, String... directives) throws IOException {
        spec = ClusterSpec.topology(cluster);
        boolean secured = ClusterSpec.hasPassword(cluster);
        credentials = new ClusterCredentials(
                "shop",
                cluster.getMetadata().getUid(),
                "shop",
                Optional.of(LocalPods.PASSWORD).filter(password -> secured),
                Optional.of(LocalPods.USERS.internal()).filter(users -> secured));
        pods = new LocalPods(directory, cluster);
        Files.write(directory.resolve("config/redis.conf"), List.of(directives), StandardOpenOption.APPEND);
        SENTINELS.forEach(pods::start);
        IntStream.range(0, spec.dataPods()).forEach(i -> pods.start("shop-" + i));
    }

    /** Reconciles until the topology lacks nothing, and returns the name of the primary's pod. */
    String untilHealthy() {
        eventually("every Redis node and sentinel has its role")
                .pollInterval(Duration.ofMillis(300))
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(this::reconcile);
        return primary;
    }

    /** Reconciles once, and returns whether the topology lacked nothing. */
    boolean reconcile() {
        ClusterView view = observe();
        Plan plan = Planner.plan(view, spec);
        plan.steps().stream().filter(step -> !(step instanceof LabelRole)).forEach(this::execute);
        plan.primary().ifPresent(node -> primary = node.pod());
        return TopologyHealth.shortcomings(view, spec, plan.primary()).isEmpty();
    }

    Plan plan() {
        return Planner.plan(observe(), spec);
    }

    void execute(Step step) {
        executor.execute(step, credentials);
    }

    void switchOver(Switchover step) {
        new SwitchoverExecutor(connections).execute(step, credentials, successor -> {});
    }

    void failOver(String sentinel) {
        try (Jedis jedis = connections.sentinel(pods.ip(sentinel), credentials)) {
            jedis.sentinelFailover("shop");
        }
    }

    /** Returns the address that a sentinel names as the primary's. */
    String namedPrimary(String sentinel) {
        try (Jedis jedis = connections.sentinel(pods.ip(sentinel), credentials)) {
            return jedis.sentinelGetMasterAddrByName("shop").get(0);
        }
    }

    /** Counts the hello messages to a Redis node. Each sentinel that reaches it sends one every 2 s. */
    long helloMessages(String pod) {
        try (Jedis jedis = open(pod)) {
            return Long.parseLong(jedis.info("commandstats").replaceAll("(?s).*cmdstat_publish:calls=(\\d+).*", "$1"));
        }
    }

    /** Queries all pods, as the operator does. */
    ClusterView observe() {
        return observer.observe(
                credentials,
                pods.refs(false),
                pods.refs(true),
                primary,
                "",
                new ObservedNodeConfig(List.of(), false, false));
    }

    /** Sets a directive on the Redis nodes where it differs, as the operator does. */
    void synchronize(String directive, String value) {
        ObservedNodeConfig readings = new ObservedNodeConfig(List.of(directive), false, false);
        ClusterView view = observer.observe(credentials, pods.refs(false), pods.refs(true), primary, "", readings);
        new LiveConfigSync(new ClusterMemory(), new ConfigWriter(connections))
                .apply(credentials, view.nodes(), readings, Map.of(directive, value));
    }

    /** Makes a new sentinel monitor a primary, without querying any Redis node as the operator. */
    void monitor(String sentinel, String pod) {
        eventually(sentinel + " monitors " + pod)
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> {
                    try (Jedis jedis = connections.sentinel(pods.ip(sentinel), credentials)) {
                        return !jedis.sentinelMasters().isEmpty()
                                || "OK".equals(jedis.sentinelMonitor("shop", pods.ip(pod), 6379, 2));
                    }
                });
    }

    Jedis open(String pod) {
        return connections.redis(pods.ip(pod), credentials);
    }

    Jedis openSentinel(String pod) {
        return connections.sentinel(pods.ip(pod), credentials);
    }

    @Override
    public void close() {
        observer.stop();
        pods.close();
    }
}
