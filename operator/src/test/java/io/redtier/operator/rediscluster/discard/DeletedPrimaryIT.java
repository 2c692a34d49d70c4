package io.redtier.operator.rediscluster.discard;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.redis.Info;
import io.redtier.operator.rediscluster.redis.LocalPods;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/** The deletion of a primary's pod counts as discarded writes only if real Redis nodes lose writes. */
class DeletedPrimaryIT {

    private static final String OLD = "shop-0";
    private static final String NEW = "shop-1";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final List<Discard> discards = new ArrayList<>();
    private final Map<String, Jedis> redis = new HashMap<>();
    private final Set<String> terminating = new HashSet<>();
    private Histories histories = Histories.NONE;
    private LocalPods pods;

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        redis.values().forEach(Jedis::close);
        pods.close();
    }

    @ParameterizedTest
    @CsvSource({"Snapshot, false", "Snapshot, true", "AppendOnly, false"})
    void ignoresARestartOfAllPodsAfterAnUnobservedSwitchover(PersistenceMode mode, boolean returnsAsPrimary)
            throws IOException {
        replicate(mode);
        redis.get(NEW).replicaofNoOne();
        replace(NEW);
        replace(OLD);
        if (returnsAsPrimary) {
            redis.get(OLD).replicaofNoOne();
        }
        observe(State.UP);

        overwrite();

        assertThat(redis.get(NEW).exists("replicated")).isTrue();
        assertThat(discards).isEmpty();
    }

    @Test
    void reportsWritesThatTheReplicaMissedBecauseItStoppedFirst() throws IOException {
        replicate(PersistenceMode.AppendOnly);
        replace(NEW);
        redis.get(OLD).set("lost", "1");
        terminating.add(OLD);
        observe(State.UP);
        replace(OLD);

        overwrite();

        assertThat(redis.get(OLD).exists("lost")).isFalse();
        assertThat(discards).hasSize(1);
    }

    @Test
    void reportsASuccessorThatHasRestartedWithoutItsData() throws IOException {
        replicate(PersistenceMode.None);
        replace(NEW);
        replace(OLD);

        overwrite();

        assertThat(redis.get(OLD).exists("replicated")).isFalse();
        assertThat(discards).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"UP, 0", "UNREACHABLE, 1"})
    void reportsASilentPrimaryOnlyIfItWasAlreadySilentAtItsDeletion(State atDeletion, int expected) throws IOException {
        replicate(PersistenceMode.None);
        terminating.add(OLD);
        observe(atDeletion);
        observe(State.UNREACHABLE);
        replace(OLD);

        overwrite();

        assertThat(discards).hasSize(expected);
    }

    private void replicate(PersistenceMode mode) throws IOException {
        RedisCluster cluster = Specs.persistent();
        cluster.getSpec().getPersistence().setMode(mode);
        cluster.getSpec().getSentinel().setFenceIsolatedPrimary(false);
        pods = new LocalPods(directory, cluster);
        start(OLD);
        start(NEW);
        redis.get(OLD).replicaofNoOne();
        follow(NEW, OLD);
        redis.get(OLD).set("replicated", "1");
        eventually().untilAsserted(() -> assertThat(redis.get(NEW).info())
                .contains("db0:keys=1", "aof_rewrite_in_progress:0", "aof_rewrite_scheduled:0"));
        observe(State.UP);
    }

    private void replace(String pod) {
        try (Jedis stopping = redis.remove(pod)) {
            stopping.shutdown();
        }
        pods.kill(pod);
        terminating.remove(pod);
        start(pod);
    }

    private void start(String pod) {
        pods.start(pod);
        eventually().ignoreExceptions().untilAsserted(() -> {
            Jedis jedis = new Jedis(pods.ip(pod), 6379, (int) TIMEOUT.toMillis());
            jedis.auth(LocalPods.PASSWORD);
            jedis.configSet(Map.of("repl-diskless-sync-delay", "0", "repl-ping-replica-period", "3600"));
            redis.put(pod, jedis);
        });
        eventually().until(() -> redis.get(pod).info(), seen -> seen.contains("\nloading:0"));
    }

    private void overwrite() {
        redis.get(NEW).replicaofNoOne();
        redis.get(NEW).set("later", "1");
        follow(OLD, NEW);
        observe(State.UP);
    }

    private void follow(String replica, String primary) {
        redis.get(replica).replicaof(pods.ip(primary), 6379);
        eventually().until(() -> view(replica, State.UP).data().linkUp());
    }

    private void observe(State old) {
        histories = histories.after(List.of(view(OLD, old), view(NEW, State.UP)), Instant.EPOCH);
        discards.addAll(histories.discards());
    }

    private NodeView view(String pod, State state) {
        Data data = state == State.UP ? Info.parse(redis.get(pod).info()).data() : Data.NONE;
        return new NodeView(pod, "uid-" + pods.ip(pod), pods.ip(pod), state, terminating.contains(pod), "", data);
    }
}
