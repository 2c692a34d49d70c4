package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.redis.steps.StalePlanException;
import io.redtier.operator.rediscluster.redis.steps.StepExecutor;
import io.redtier.operator.rediscluster.sharding.KeptKeys;
import io.redtier.operator.rediscluster.sharding.ShardNode;
import io.redtier.operator.rediscluster.sharding.ShardsHealth;
import io.redtier.operator.rediscluster.sharding.ShardsPlanner;
import io.redtier.operator.rediscluster.sharding.ShardsSpec;
import io.redtier.operator.rediscluster.sharding.ShardsView;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.JedisClusterCRC16;

/** Real nodes, and the planner and the executor that work on them, without Kubernetes. */
public final class LocalShards implements AutoCloseable {

    private static final Duration GRACE = Duration.ofHours(1);

    public final RedisCluster cluster;
    public final LocalPods pods;
    public final List<KeptKeys> kept = new CopyOnWriteArrayList<>();
    public final ClusterCredentials credentials;
    private final Connections connections = new Connections(Duration.ofSeconds(10), Duration.ofSeconds(20));
    private volatile Duration skipped = Duration.ZERO;
    private final InstantSource time = () -> Instant.now().plus(skipped);
    private final TopologyObserver observer =
            new TopologyObserver(new ClusterMemory(), connections, time.withZone(ZoneOffset.UTC));
    public final StepExecutor executor = new StepExecutor(connections);

    /** Three shards without replicas that are formed; in {@code directory} is nothing of others. */
    public LocalShards(Path directory, String uid) throws IOException {
        this(directory, withoutReplicas(uid));
    }

    /** The nodes of {@code cluster}, formed. */
    LocalShards(Path directory, RedisCluster cluster) throws IOException {
        this(directory, cluster, System.getenv("PATH"));
    }

    /** @param path where {@code redis-server} is found */
    public LocalShards(Path directory, RedisCluster cluster, String path) throws IOException {
        this.cluster = cluster;
        // Without the default user's password, which is a person's to change.
        credentials = new ClusterCredentials(
                "shop",
                cluster.getMetadata().getUid(),
                "shop",
                Optional.empty(),
                Optional.of(LocalPods.USERS.internal()).filter(users -> ClusterSpec.hasPassword(cluster)));
        pods = new LocalPods(directory, cluster, path);
        IntStream.range(0, ClusterSpec.dataPods(cluster)).forEach(i -> pods.start("shop-" + i));
        untilHealthy();
    }

    private static RedisCluster withoutReplicas(String uid) {
        RedisCluster cluster = Specs.sharded();
        cluster.getMetadata().setUid(uid);
        cluster.getSpec().setReplicas(0);
        cluster.getSpec().getCluster().setNodeTimeout("10s");
        return cluster;
    }

    public void untilHealthy() {
        eventually("every node has its place")
                .pollInterval(Duration.ofMillis(50))
                // A node that has not heard of another yet refuses to name it; the operator tries again then, too.
                // It also plans again if the nodes have held their own election since the plan was made.
                .ignoreExceptionsMatching(e -> e instanceof JedisDataException || e instanceof StalePlanException)
                .untilAsserted(() -> {
                    reconcile();
                    assertThat(plan()).isEqualTo(new Plan(Optional.empty(), List.of(), List.of()));
                    assertThat(ShardsHealth.shortcomings(view(), spec())).isEmpty();
                });
    }

    /** @return whether there was nothing to do */
    public boolean reconcile() {
        List<Step> steps = plan().steps();
        steps.forEach(this::execute);
        return steps.isEmpty();
    }

    public void execute(Step step) {
        executor.execute(step, credentials, kept::add);
    }

    /** Labels are Kubernetes' affair. */
    public Plan plan() {
        Plan plan = ShardsPlanner.plan(view(), spec());
        return new Plan(
                plan.primary(),
                plan.steps().stream()
                        .filter(step -> !step.describe().startsWith("Label"))
                        .toList(),
                plan.problems());
    }

    public ShardsSpec spec() {
        return ClusterSpec.shards(cluster);
    }

    public ShardsView view() {
        ShardsView view =
                observer.observeShards(credentials, pods.refs(false), new ObservedNodeConfig(List.of(), false, false));
        return new ShardsView(
                view.nodes(), view.blocked(), observer.overduePods(credentials.clusterUid(), view, GRACE));
    }

    /** Ends the grace period of the pods that did not run at the last observation. */
    void skipGracePeriod() {
        skipped = skipped.plus(GRACE);
    }

    public ShardNode node(String pod) {
        return view().nodes().stream()
                .filter(node -> node.pod().equals(pod))
                .findFirst()
                .orElseThrow();
    }

    public ShardNode owner(String key) {
        return view().nodes().stream()
                .filter(node -> node.slots().contains(JedisClusterCRC16.getSlot(key)))
                .findFirst()
                .orElseThrow();
    }

    public Jedis open(String pod) {
        return connections.redis(pods.ip(pod), credentials);
    }

    public RedisClusterClient client() {
        Set<HostAndPort> nodes = pods.refs(false).stream()
                .map(pod -> new HostAndPort(pod.ip(), 6379))
                .collect(Collectors.toSet());
        return RedisClusterClient.builder()
                .nodes(nodes)
                .clientConfig(DefaultJedisClientConfig.builder()
                        .serverDefaultProtocol()
                        .timeoutMillis(20_000)
                        .password(ClusterSpec.hasPassword(cluster) ? LocalPods.PASSWORD : null)
                        .build())
                .maxAttempts(10)
                .maxTotalRetriesDuration(Duration.ofSeconds(90))
                .build();
    }

    @Override
    public void close() {
        observer.stop();
        pods.close();
    }
}
