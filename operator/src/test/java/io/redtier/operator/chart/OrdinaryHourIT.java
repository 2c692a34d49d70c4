package io.redtier.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * An hour of ordinary work, with the alarms as they are shipped: every five minutes a roll-out, changes of replicas and shards and a
 * deleted primary's pod, and once a killed primary. Nobody is to be called but for the last.
 */
@Slow(minutes = 60)
class OrdinaryHourIT {

    private static final Logger LOG = Logger.getLogger(OrdinaryHourIT.class);

    private static final Duration HOUR = Duration.ofMinutes(Integer.getInteger("ordinary.minutes", 60));

    /** From the start of one round of changes to that of the next. */
    private static final Duration BETWEEN = Duration.ofMinutes(5);

    private static final String SENTINEL = """
            mode: Sentinel
            version: "7.0"
            replicas: 2
            exporter: {enabled: true}
            memory: {maxMemory: 64Mi}
            podTemplate: {metadata: {annotations: {example.com/release: "%s"}}}
            """;

    private static final String SHARDED = """
            mode: Cluster
            version: "7.0"
            shards: %s
            replicas: 1
            exporter: {enabled: true}
            memory: {maxMemory: 64Mi}
            """;

    private final Set<String> fired = new ConcurrentSkipListSet<>();

    @TempDir
    Path folder;

    @Test
    void onlyTheKilledPrimaryIsWorthAnAlarm() throws IOException {
        ScheduledExecutorService every = Executors.newScheduledThreadPool(2);
        try (MonitoredCluster cluster = MonitoredCluster.start(folder);
                ClusterUnderTest shop = new ClusterUnderTest(cluster.kubernetes(), "ordinary", SENTINEL.formatted(0));
                ClusterUnderTest shards = new ClusterUnderTest(cluster.kubernetes(), "shards", SHARDED.formatted(3))) {
            shop.awaitHealthy();
            shards.awaitHealthy();
            List<Future<?>> meanwhile = List.of(
                    every.scheduleWithFixedDelay(() -> look(cluster), 0, 5, TimeUnit.SECONDS),
                    every.scheduleWithFixedDelay(() -> use(shop), 0, 2, TimeUnit.SECONDS));
            Instant end = Instant.now().plus(HOUR);
            for (int round = 1; Instant.now().isBefore(end); round++) {
                int release = round;
                Instant next = Instant.now().plus(BETWEEN);
                List<Runnable> work = List.of(
                        () -> shop.apply(SENTINEL.formatted(release)),
                        () -> shop.scale(3),
                        () -> shop.scale(2),
                        () -> shards.apply(SHARDED.formatted(4)),
                        () -> shards.apply(SHARDED.formatted(3)),
                        () -> cluster.shell()
                                .run("kubectl -n ordinary delete pod "
                                        + shop.status().getCurrentPrimary()));
                for (Runnable change : work) {
                    change.run();
                    shop.awaitHealthy(Duration.ofMinutes(10));
                    shards.awaitHealthy(Duration.ofMinutes(10));
                }
                LOG.infof("%d rounds of changes, alarms so far: %s", round, fired);
                if (round == 1) {
                    assertThat(fired).isEmpty();
                    shop.kill(shop.status().getCurrentPrimary());
                }
                await("the next round").atMost(BETWEEN.multipliedBy(2)).until(() -> Instant.now()
                        .isAfter(next));
            }
            assertThat(meanwhile).noneMatch(Future::isDone);
            assertThat(fired).containsExactly("RedisFailover ordinary");
        } finally {
            every.shutdownNow();
        }
    }

    private void look(MonitoredCluster cluster) {
        try {
            cluster.prometheus().firing().forEach(alarm -> fired.add(alarm.name() + " " + alarm.namespace()));
        } catch (RuntimeException e) {
            // What is thrown here would end all further looks.
            fired.add("Prometheus does not answer: " + e.getMessage());
        }
    }

    /** An app that finds what it looks for. */
    private static void use(ClusterUnderTest shop) {
        try (Jedis jedis = shop.connect("shop")) {
            jedis.set("key", "value");
            for (int i = 0; i < 100; i++) {
                jedis.get("key");
            }
        } catch (JedisException e) {
            LOG.debugf("A failover, after which it goes on: %s", e.getMessage());
        }
    }
}
