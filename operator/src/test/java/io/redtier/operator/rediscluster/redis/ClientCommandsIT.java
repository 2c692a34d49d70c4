package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Programs.assumeInstalled;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.acl.ClientUser;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.users.AclCache;
import io.redtier.operator.rediscluster.users.NodeUsers;
import io.redtier.operator.rediscluster.users.UserPlans;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.ServerLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;

/** Compares each server's commands with the permissions of the binding user, so that every denial is deliberate. */
@NeedsServers
class ClientCommandsIT {

    private static final String REDIS = "shop-0";
    private static final String SENTINEL = "shop-sentinel-0";

    /** The denied commands, by reason. A name without a subcommand stands for all subcommands that are not allowed. */
    private static final Map<String, String> DENIED = Map.of(
            "loads a serialized payload, or sends data elsewhere",
            "restore restore-asking function|restore migrate",
            "affects other clients",
            "client|kill client|no-evict client|pause client|unblock client|unpause monitor function|kill script|kill"
                    + " script|debug swapdb",
            "changes the server or its users",
            "acl bgrewriteaof bgsave config debug module|help module|load module|loadex module|unload save shutdown"
                    + " memory|purge slowlog|reset",
            "changes the topology, or is internal to it",
            "cluster failover psync replconf replicaof slaveof sync trimslots",
            "is a diagnostic for administrators",
            "commandlog hotkeys lastsave latency memory|doctor memory|malloc-stats pfdebug pfselftest",
            "only prints help",
            "memory|help object|help pubsub|help slowlog|help xgroup|help xinfo|help");

    private final Connections connections = new Connections(Duration.ofSeconds(10), Duration.ofSeconds(20));
    private final NodeUsers users = new NodeUsers(connections);
    private final RedisCluster cluster = Specs.sentinel();
    private final ClusterCredentials credentials = new ClusterCredentials(
            "shop", cluster.getMetadata().getUid(), "shop", Optional.empty(), Optional.of(LocalPods.USERS.internal()));

    @TempDir
    Path directory;

    private LocalPods pods;

    @AfterEach
    void stop() {
        users.stop();
        if (pods != null) {
            pods.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void deniesOnlyTheListedCommands(ServerLine server) throws IOException {
        pods = new LocalPods(directory, cluster, server.path());
        Set<String> denied = DENIED.values().stream()
                .flatMap(names -> Stream.of(names.split(" ")))
                .collect(Collectors.toSet());

        try (Jedis operator = start(REDIS)) {
            Map<String, Integer> commands = commands(operator);
            assertThat(commands).hasSizeGreaterThan(300);
            applyUsers(pods.refs(false), List.of());

            assertThat(commands.keySet().stream()
                            .filter(command -> !mayRun(operator, command, commands.get(command)))
                            .filter(command ->
                                    !denied.contains(command) && !denied.contains(command.split("[|]", 2)[0])))
                    .as("denied without a reason; add them to ClientUser or to this test")
                    .isEmpty();
            assertThat(denied.stream().filter(commands::containsKey))
                    .noneMatch(command -> mayRun(operator, command, commands.get(command)));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"VALKEY_8_0", "VALKEY_9_1"})
    void valkeySentinelsAnswerToTheirOwnNamesFromTheStartAndAfterAnUpdate(ServerLine server) throws IOException {
        pods = new LocalPods(directory, cluster, server.path());
        Map<String, Integer> names =
                Map.of("sentinel|get-primary-addr-by-name", 3, "sentinel|primary", 3, "sentinel|primaries", 2);

        try (Jedis operator = start(SENTINEL)) {
            assertThat(names)
                    .allSatisfy((name, words) ->
                            assertThat(mayRun(operator, name, words)).as(name).isTrue());

            applyUsers(List.of(), pods.refs(true));

            assertThat(names)
                    .allSatisfy((name, words) ->
                            assertThat(mayRun(operator, name, words)).as(name).isTrue());
            assertThat(mayRun(operator, "sentinel|is-primary-down-by-addr", 6)).isFalse();
        }
    }

    @Test
    void allowsSearchIndexes() throws IOException {
        assumeInstalled(Files.exists(ServerLine.searchModule()), "no module here");
        pods = new LocalPods(directory, cluster);
        Path modules = Files.createDirectory(directory.resolve("modules"));
        assertThat(Files.copy(ServerLine.searchModule(), modules.resolve("redisearch.so"))
                        .toFile()
                        .setExecutable(true))
                .isTrue();
        pods.modules(modules);
        try (Jedis operator = start(REDIS);
                Jedis client = new Jedis(pods.ip(REDIS), 6379, 20_000)) {
            operator.replicaofNoOne();
            applyUsers(pods.refs(false), List.of());
            client.auth(ClientUser.NAME, UserPlans.CLIENT_PASSWORD);

            send(client, "FT.CREATE books SCHEMA title TEXT");
            send(client, "FT.ADD books first 1 FIELDS title redis");

            assertThat(((List<?>) send(client, "FT.SEARCH books redis")).get(0)).isEqualTo(1L);
            assertThat(mayRun(operator, "ft.debug", 3)).isFalse();
        }
    }

    private Jedis start(String pod) {
        pods.start(pod);
        return eventually(pod + " answers")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(
                        () -> pod.equals(REDIS)
                                ? connections.redis(pods.ip(pod), credentials)
                                : connections.sentinel(pods.ip(pod), credentials),
                        Jedis::isConnected);
    }

    private void applyUsers(List<PodRef> data, List<PodRef> sentinels) {
        assertThat(users.apply(
                        LocalPods.USERS,
                        data,
                        sentinels,
                        credentials,
                        new AclCache(),
                        new ObservedNodeConfig(List.of(), true, false),
                        user -> true))
                .singleElement()
                .satisfies(result -> {
                    assertThat(result.failure()).isEmpty();
                    assertThat(result.refused()).isEmpty();
                });
    }

    private static Object send(Jedis client, String command) {
        String[] words = command.split(" ", 2);
        return client.sendCommand(() -> SafeEncoder.encode(words[0]), words[1].split(" "));
    }

    /** Returns the least number of words of each command and subcommand. */
    private static Map<String, Integer> commands(Jedis jedis) {
        Map<String, Integer> commands = new TreeMap<>();
        for (Object described : (List<?>) jedis.sendCommand(Command.COMMAND)) {
            List<?> subcommands = (List<?>) ((List<?>) described).get(9);
            for (Object each : subcommands.isEmpty() ? List.of(described) : subcommands) {
                List<?> command = (List<?>) each;
                commands.put(
                        SafeEncoder.encode((byte[]) command.get(0)).toLowerCase(Locale.ROOT),
                        Math.abs(((Long) command.get(1)).intValue()));
            }
        }
        return commands;
    }

    private static boolean mayRun(Jedis operator, String command, int length) {
        List<String> words = new ArrayList<>(List.of(command.split("[|]")));
        while (words.size() < length) {
            words.add("1");
        }
        return !operator.aclDryRun(
                        ClientUser.NAME,
                        words.get(0),
                        words.subList(1, words.size()).toArray(String[]::new))
                .contains("permissions to run");
    }
}
