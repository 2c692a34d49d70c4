package io.redtier.operator.rediscluster.redis;

import static io.redtier.operator.rediscluster.plan.DownAfterStep.LOWERED_MILLIS;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.plan.DownAfterStep.Lower;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.redis.steps.StalePlanException;
import io.redtier.operator.rediscluster.redis.steps.StepExecutor;
import io.redtier.operator.rediscluster.scripts.Shell;
import io.redtier.testredis.ImageTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** How the start script of a real sentinel handles a lowered downAfter. DownAfterChaosIT covers its background loop. */
class SentinelStartIT {

    private static final String POD = "shop-sentinel-0";

    private final Connections connections = new Connections(Duration.ofSeconds(10), Duration.ofSeconds(20));
    private final TopologyObserver observer = new TopologyObserver(new ClusterMemory(), connections, Clock.systemUTC());
    private final StepExecutor executor = new StepExecutor(connections);
    private final RedisCluster cluster = Specs.sentinel();
    private final ClusterCredentials credentials = new ClusterCredentials(
            "shop",
            cluster.getMetadata().getUid(),
            "shop",
            Optional.of(LocalPods.PASSWORD),
            Optional.of(LocalPods.USERS.internal()));

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        observer.stop();
    }

    @Test
    void aRestartedSentinelHasTheDownAfterOfTheSpec() throws IOException {
        cluster.getSpec().getSentinel().setDownAfter("7s");
        try (LocalPods pods = new LocalPods(directory, cluster)) {
            pods.start(POD);
            List<SentinelView> sentinels = List.of(observe(pods));
            String primary = pods.freeAddress();
            try (Jedis jedis = connections.sentinel(pods.ip(POD), credentials)) {
                jedis.sentinelMonitor("shop", primary, RedisPorts.REDIS, 2);
            }
            assertThatThrownBy(() -> executor.execute(new Lower(sentinels, pods.freeAddress(), "test"), credentials))
                    .isInstanceOf(StalePlanException.class);
            assertThat(downAfter(pods)).isNotEqualTo(LOWERED_MILLIS);
            try (Jedis jedis = connections.sentinel(pods.ip(POD), credentials)) {
                jedis.sentinelSet("shop", Map.of("down-after-milliseconds", String.valueOf(LOWERED_MILLIS)));
            }
            assertThat(downAfter(pods)).isEqualTo(LOWERED_MILLIS);

            pods.kill(POD);
            pods.restartContainer(POD);

            assertThat(downAfter(pods)).isEqualTo(7000);
            assertThat(observe(pods).restoresDownAfter()).isTrue();
        }
    }

    @Test
    void aSentinelThatRestartsWithAnEarlierScriptIsNotTrustedToRestoreDownAfter() throws IOException {
        try (LocalPods pods = new LocalPods(directory, cluster)) {
            pods.start(POD);
            assertThat(observe(pods).restoresDownAfter()).isTrue();

            pods.kill(POD);
            // The first and the last command of the script of 0.2.0.
            Files.writeString(directory.resolve("config/start-sentinel.sh"), """
                    . "$(dirname "$0")/common.sh"
                    exec redis-server "$conf" --sentinel
                    """);
            pods.restartContainer(POD);

            assertThat(observe(pods).restoresDownAfter()).isFalse();
        }
    }

    @Test
    void theScriptsTellASentinelsViewFromAnErrorAndFromSilence() throws IOException {
        try (LocalPods pods = new LocalPods(directory, cluster)) {
            pods.start(POD);
            assertThat(observe(pods).watch()).isEmpty();
            Shell shell = new Shell(ImageTools.selected(), directory);
            String ip = pods.ip(POD);
            String primary = pods.freeAddress();
            String observe = "SENTINELS=" + ip + "; observe_sentinels; echo \"$sentinel_count $views\"";
            String patiently = "reply_seconds=20; ";
            String error = "1 " + ip + "/0/none/0/none/error";
            assertThat(shell.run(patiently + observe)).as("no primary").isEqualTo(error);

            assertThat(shell.run(
                            patiently + "call default " + ip + " 26379 SENTINEL MONITOR shop " + primary + " 6379 2"))
                    .isEqualTo("OK");
            assertThat(shell.run(patiently + observe))
                    .matches("1 " + ip + "/0/" + primary + "/\\d+/master/(s_down,)?master(,disconnected)?");

            Files.writeString(directory.resolve("users/probe"), "outdated");
            assertThat(shell.run(patiently + observe)).as("a wrong password").isEqualTo(error);

            pods.signal(POD, "STOP");
            assertThat(shell.run("reply_seconds=1; " + observe)).isEqualTo("1");
        }
    }

    private long downAfter(LocalPods pods) {
        return observe(pods).watch().orElseThrow().settings().downAfterMillis();
    }

    private SentinelView observe(LocalPods pods) {
        ObservedNodeConfig readings = new ObservedNodeConfig(List.of(), false, false);
        return eventually("the sentinel answers")
                .until(
                        () -> observer.observe(credentials, List.of(), pods.refs(true), "", "", readings)
                                .sentinels()
                                .get(0),
                        SentinelView::reachable);
    }
}
