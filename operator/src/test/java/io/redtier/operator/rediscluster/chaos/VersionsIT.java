package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.crds.backup.BackupPhase;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.ServerLine;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;

/**
 * Each supported server in each mode, while clients write: it takes the place of the line before it, is scaled, and survives the loss of its
 * primary. The table of dev/test-results.md is made from it. The system properties {@code versions.servers} and
 * {@code versions.modes} select a part, as regular expressions such as {@code REDIS_8_8|VALKEY_9_1} and {@code Sentinel}.
 */
@ExtendWith(Arena.Provider.class)
@Slow
@NeedsServers
class VersionsIT {

    /** Gets a line of JSON for each run. */
    static final Path RESULTS = Path.of("target/versions.jsonl");

    private final Arena arena;

    VersionsIT(Arena arena) {
        this.arena = arena;
    }

    /** The quickest mode first, and the latest server, of which the least is known. */
    static Stream<Arguments> everyServerInEachMode() {
        return Stream.of(Mode.values())
                .filter(mode -> mode.name().matches(System.getProperty("versions.modes", ".*")))
                .flatMap(mode -> servers().map(server -> Arguments.of(server, mode)));
    }

    static Stream<ServerLine> servers() {
        return Stream.of(ServerLine.values())
                .filter(server -> server.name().matches(System.getProperty("versions.servers", ".*")))
                .sorted(Comparator.reverseOrder());
    }

    /** The sentinels would wait longer than this test does, unless the operator lowers downAfter. */
    @ParameterizedTest
    @MethodSource("servers")
    void failsOverAfterACrashWithoutWaitingForDownAfter(ServerLine server) {
        String name = "fast-" + server.toString().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-");
        String spec = spec(server, Mode.Sentinel).replace("downAfter: 5s", "downAfter: 240s");
        try (ClusterUnderTest shop = arena.shop(name, Mode.Sentinel, spec)) {
            shop.awaitHealthy();
            awaitSetting(shop, "num-slaves", "2");
            shop.write(100, 2);
            NodeStatus killed = Mode.primary(shop);

            arena.faults().kill(shop.namespace(), killed.getPod());
            CrashChaosIT.awaitReplaced(shop, killed);

            shop.awaitEvents("FailoverStarted");
            shop.awaitHealthy();
            shop.awaitData(100);
            awaitSetting(shop, "down-after-milliseconds", "240000");
        }
    }

    private static void awaitSetting(ClusterUnderTest shop, String field, String value) {
        eventually("the sentinels have " + field + " " + value)
                .untilAsserted(
                        () -> assertThat(DownAfterChaosIT.settings(shop, field)).containsOnly(value));
    }

    @ParameterizedTest
    @MethodSource("everyServerInEachMode")
    void isSupported(ServerLine server, Mode mode) {
        server.before().ifPresent(ServerLine::assumeHere);
        String name = server.toString().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-");
        String spec = spec(server, mode);
        try (ClusterUnderTest shop = arena.shop(name, mode, spec(server.before().orElse(server), mode))) {
            Result upgraded = server.before().isEmpty()
                    ? null
                    : Trial.observe(shop, mode, Fault.UpgradedFromTheLineBefore, () -> {
                        Set<String> old = RollChaosIT.uids(shop);
                        shop.apply(spec);
                        RollChaosIT.awaitReplaced(shop, old);
                    });
            shop.awaitHealthy();
            assertThat(shop.status().getNodes())
                    .extracting(NodeStatus::getVersion)
                    .allMatch(version -> version.startsWith(server.version() + "."));
            assertThat(server.toString()).startsWith(shop.status().getServer() + " ");
            shop.awaitCondition("ConfigurationApplied", "True", "Applied");
            shop.awaitCondition("UsersApplied", "True", "Applied");

            Result scaled = mode == Mode.Standalone ? null : scaled(shop, mode, spec);
            Result killed = CrashChaosIT.killPrimary(arena, shop, mode);
            record(VersionsTable.Line.of(server, Mode.primary(shop).getVersion(), mode, upgraded, scaled, killed));
        }
    }

    @ParameterizedTest
    @MethodSource("servers")
    void backsUpAndRestoresEveryDataType(ServerLine server) {
        String name = "backup-" + server.toString().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-");
        String spec = Mode.Standalone.inMemory().replace(Mode.SERVER.spec(), server.spec());
        try (ClusterUnderTest shop = arena.shop(name, Mode.Standalone, spec)) {
            shop.awaitHealthy();
            try (Jedis jedis = shop.connect("shop")) {
                EveryDataType.write(jedis, server);
            }
            shop.client().resourceList("""
                    apiVersion: v1
                    kind: PersistentVolumeClaim
                    metadata: {name: backups, labels: {redtier.io/use: allowed}}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                    ---
                    apiVersion: redtier.io/v1alpha1
                    kind: RedisBackup
                    metadata: {name: one}
                    spec: {clusterRef: {name: shop}, destination: {pvc: {claimName: backups}}}
                    """).inNamespace(shop.namespace()).create();
            eventually("the backup succeeds").untilAsserted(() -> assertThat(shop.client()
                            .resources(RedisBackup.class)
                            .inNamespace(shop.namespace())
                            .withName("one")
                            .get()
                            .getStatus())
                    .hasFieldOrPropertyWithValue("phase", BackupPhase.Succeeded));
        }
        try (ClusterUnderTest copy = arena.shop(name, Mode.Standalone, spec + "restoreFrom: {backup: one}\n")) {
            copy.awaitCondition("Restored", "True", "Restored");
            try (Jedis jedis = copy.connect("shop")) {
                EveryDataType.assertPresent(jedis, server);
            }
        }
    }

    /** Slots move to another shard and back; with sentinels there is a replica more for a while. */
    private static Result scaled(ClusterUnderTest shop, Mode mode, String spec) {
        boolean shards = mode == Mode.Cluster;
        String larger = shards ? spec.replace("shards: 3", "shards: 4") : spec.replace("replicas: 2", "replicas: 3");
        return Trial.observe(shop, mode, shards ? Fault.ShardsScaled : Fault.ReplicasScaled, () -> {
            int before = shop.pods(Labels.REDIS).size();
            shop.apply(larger);
            ScaleChaosIT.awaitPods(shop, before + (shards ? 1 + mode.replicas() : 1));
            shop.awaitHealthy();
            shop.apply(spec);
            ScaleChaosIT.awaitPods(shop, before);
        });
    }

    /** With directives of which a running server takes one and only a start the other. */
    private static String spec(ServerLine server, Mode mode) {
        return mode.onDisk().replace(Mode.SERVER.spec(), server.spec()) + "config: {hz: \"20\", databases: \"1\"}\n";
    }

    private static void record(VersionsTable.Line line) {
        try {
            Files.writeString(
                    RESULTS,
                    new ObjectMapper().writeValueAsString(line) + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
