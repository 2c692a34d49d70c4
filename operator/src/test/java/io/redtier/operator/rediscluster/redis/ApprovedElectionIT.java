package io.redtier.operator.rediscluster.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.PrimaryEpoch;
import io.redtier.operator.rediscluster.plan.SentinelView.Watch;
import io.redtier.operator.rediscluster.plan.Step.LabelRole;
import io.redtier.operator.rediscluster.redis.steps.StepExecutor;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import io.redtier.operator.rediscluster.sentinel.Planner;
import io.redtier.operator.rediscluster.sentinel.TopologyHealth;
import io.redtier.operator.rediscluster.sentinel.TopologySpec;
import io.redtier.testredis.Slow;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** An approved election on real Redis: the primary and two of three sentinels are lost, and return afterwards. */
@Slow
class ApprovedElectionIT {

    private static final List<String> DATA = List.of("shop-0", "shop-1", "shop-2");
    private static final List<String> SENTINELS = List.of("shop-sentinel-0", "shop-sentinel-1", "shop-sentinel-2");
    private static final List<String> LOST = List.of("shop-sentinel-1", "shop-sentinel-2", "shop-0", "shop-2");

    private final Connections connections = new Connections(Duration.ofSeconds(1), Duration.ofSeconds(2));
    private final TopologyObserver observer = new TopologyObserver(new ClusterMemory(), connections, Clock.systemUTC());
    private final StepExecutor executor = new StepExecutor(connections);
    private final RedisCluster cluster = Specs.persistent();

    @TempDir
    Path directory;

    private ClusterCredentials credentials;
    private LocalPods pods;
    private String lastPrimary = "";
    private String approved = "";
    private Optional<PrimaryEpoch> recorded = Optional.empty();

    @BeforeEach
    void form() throws IOException {
        cluster.getSpec().getSentinel().setDownAfter("5s");
        credentials = new ClusterCredentials(
                "shop",
                cluster.getMetadata().getUid(),
                "shop",
                Optional.of(LocalPods.PASSWORD),
                Optional.of(LocalPods.USERS.internal()));
        pods = new LocalPods(directory, cluster);
        Stream.concat(SENTINELS.stream(), DATA.stream()).forEach(pods::start);
        reconcileUntilHealthy();
        assertThat(lastPrimary).isEqualTo("shop-0");
    }

    @AfterEach
    void stop() {
        observer.stop();
        pods.close();
    }

    @Test
    void rebootedSideFollowsTheElectionWithoutTheOperator() {
        LOST.forEach(pods::kill);
        approveAndWrite();
        long elected = recorded.orElseThrow().epoch();

        LOST.forEach(pods::restartContainer);

        eventually("all nodes have the write").until(() -> DATA.stream().allMatch(this::hasWrite));
        awaitAllMonitor("shop-1");
        reconcileUntilHealthy();

        pods.kill("shop-1");
        eventually("the sentinels fail over")
                .until(() -> view().watches().allMatch(watch -> watch.configEpoch() > elected));
        pods.restartContainer("shop-1");
        reconcileUntilHealthy();
        assertThat(lastPrimary).isNotEqualTo("shop-1");
        assertThat(DATA).allMatch(this::hasWrite);
    }

    @Test
    void oldPrimaryThatIsEvictedOnItsReturnStartsNoSwitchover() {
        LOST.forEach(pod -> pods.signal(pod, "STOP"));
        approveAndWrite();

        LOST.forEach(pod -> pods.signal(pod, "CONT"));
        pods.run("shop-0", "hand-over-sentinel.sh");

        assertThat(pods.log("shop-0")).contains("another node has become the primary");
        awaitAllMonitor("shop-1");
        reconcileUntilHealthy();
        assertThat(DATA).allMatch(this::hasWrite);
    }

    @Test
    void replacedSentinelStartsInTheEpochOfTheOthers() {
        pods.kill("shop-sentinel-0");
        pods.start("shop-sentinel-0");

        eventually("the sentinel knows the others")
                .until(() ->
                        view().watches().filter(w -> w.sentinels().size() >= 2).count() == 3);
        assertThat(view().watches())
                .extracting(Watch::configEpoch)
                .containsOnly(recorded.orElseThrow().epoch());
        String log = pods.log("shop-sentinel-0");
        assertThat(log.substring(log.lastIndexOf("Sentinel ID is"))).doesNotContain("+new-epoch");
    }

    private void approveAndWrite() {
        approved = eventually("an approval is offered")
                .until(
                        () -> Planner.plan(view(), spec()).problems().stream()
                                .flatMap(problem -> problem.approvals().stream())
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow()
                .id();
        eventually("shop-1 is elected")
                .until(() -> reconcile().primary().filter(NodeView::isPrimary).isPresent());
        assertThat(view().watches()).singleElement().satisfies(watch -> assertThat(watch.sentinels())
                .as("the sender of the hello message is forgotten")
                .isEmpty());
        try (Jedis jedis = connections.redis(pods.ip("shop-1"), credentials)) {
            jedis.set("order", "42");
        }
    }

    private void awaitAllMonitor(String pod) {
        eventually("all sentinels monitor " + pod)
                .until(() -> view().sentinels().stream().allMatch(sentinel -> sentinel.watches(pods.ip(pod))));
    }

    private boolean hasWrite(String pod) {
        try (Jedis jedis = connections.redis(pods.ip(pod), credentials)) {
            return "42".equals(jedis.get("order"));
        }
    }

    private void reconcileUntilHealthy() {
        eventually("the RedisCluster is healthy").until(() -> {
            Plan plan = reconcile();
            return TopologyHealth.shortcomings(view(), spec(), plan.primary()).isEmpty();
        });
    }

    private Plan reconcile() {
        Plan plan = Planner.plan(view(), spec());
        recorded = plan.epoch().or(() -> recorded);
        plan.steps().stream()
                .filter(step -> !(step instanceof LabelRole))
                .forEach(step -> executor.execute(step, credentials));
        plan.primary().ifPresent(primary -> lastPrimary = primary.pod());
        return plan;
    }

    private TopologySpec spec() {
        TopologySpec spec = ClusterSpec.topology(cluster);
        return new TopologySpec(spec.name(), spec.dataPods(), spec.sentinels(), spec.settings(), true, approved);
    }

    private ClusterView view() {
        ObservedNodeConfig readings = new ObservedNodeConfig(List.of(), false, false);
        return observer.observe(credentials, pods.refs(false), pods.refs(true), lastPrimary, "", readings)
                .withRecorded(recorded);
    }

    private static ConditionFactory eventually(String what) {
        return Waits.eventually(what)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(JedisException.class);
    }
}
