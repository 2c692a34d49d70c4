package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.WorkloadCommands;
import io.redtier.operator.acl.WorkloadUser;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.runtime.document.Workload;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.ServerLine;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Every command that a server knows is either one that workloads may run, or refused for a reason. Whoever brings a new server hears
 * here of its new commands.
 */
@NeedsServers
class WorkloadCommandsIT {

    private static final String PASSWORD = "secret";
    private static final Workload CATALOG = new Workload("shop", "Deployment", "catalog");

    /** The rights by category that earlier operators gave, and that workloads rely on. */
    private static final List<String> BEFORE =
            List.of(("~* &* -@all +@read +@write +@stream +@pubsub +@transaction +@connection"
                            + " -@dangerous -@admin -scan -randomkey -dbsize -swapdb -function +eval +eval_ro +evalsha +evalsha_ro"
                            + " +script|load +script|exists -pubsub -client|tracking +time +wait +role +asking +cluster|slots"
                            + " +cluster|shards +cluster|nodes +cluster|info +cluster|myid +cluster|keyslot")
                    .split(" "));

    /** What they may not do any more: it was never meant to be allowed. */
    private static final Set<String> TAKEN_AWAY = Set.of("clusterscan", "msetex", "client|import-source");

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void everyCommandIsAllowedOrRefusedForAReason(ServerLine server) {
        try (RedisProcess redis = RedisProcess.withPassword(server.program(), directory, PASSWORD);
                Jedis jedis = redis.connect()) {
            AclUser user = AclUser.withPassword(
                    WorkloadUser.name(CATALOG), "app", WorkloadUser.rules(CATALOG, new TreeSet<>(Set.of("catalog:"))));
            new RedisDocuments(Settings.with(
                                    Map.of("redtier.redis.connect-timeout", "20s", "redtier.redis.read-timeout", "20s"))
                            .operator())
                    .define(
                            new ClusterEndpoint(List.of(redis.host()), List.of(), PASSWORD, Transport.PLAIN),
                            redis.host(),
                            user);
            jedis.aclSetUser("before", BEFORE.toArray(String[]::new));

            Map<String, Integer> commands = commands(jedis);
            assertThat(commands).hasSizeGreaterThan(300);
            commands.forEach((command, arity) -> {
                String reason = RefusedCommands.reason(command);
                assertThat(mayRun(jedis, user.name(), command, arity))
                        .as(
                                "%s of %s, refused since it %s. A new command goes into WorkloadCommands or RefusedCommands",
                                command, server, reason)
                        .isEqualTo(reason == null);
                assertThat(reason != null && mayRun(jedis, "before", command, arity) && !TAKEN_AWAY.contains(command))
                        .as("%s of %s was allowed by earlier operators", command, server)
                        .isFalse();
            });
            assertThat(WorkloadCommands.everywhere(user.line()))
                    .as("a server that lacks a command would refuse the line")
                    .isEqualTo(user.line());
        }
    }

    /** All that can be run, by how many words each takes at least. */
    private static Map<String, Integer> commands(Jedis jedis) {
        Map<String, Integer> commands = new TreeMap<>();
        for (Object described : (List<?>) jedis.sendCommand(Protocol.Command.COMMAND)) {
            List<?> command = (List<?>) described;
            List<?> subcommands = (List<?>) command.get(9);
            if (subcommands.isEmpty() || name(command).equals("command")) {
                commands.put(name(command), arity(command));
            }
            subcommands.forEach(sub -> commands.put(name((List<?>) sub), arity((List<?>) sub)));
        }
        return commands;
    }

    private static String name(List<?> command) {
        return new String((byte[]) command.get(0), StandardCharsets.UTF_8);
    }

    private static int arity(List<?> command) {
        return Math.abs(((Long) command.get(1)).intValue());
    }

    private static boolean mayRun(Jedis jedis, String user, String command, int arity) {
        List<String> words = new ArrayList<>(Arrays.asList(command.split("[|]")));
        while (words.size() < arity) {
            words.add("1");
        }
        try {
            return !jedis.aclDryRun(
                            user, words.get(0), words.subList(1, words.size()).toArray(String[]::new))
                    .contains("permissions to run");
        } catch (JedisDataException e) {
            throw new AssertionError(command, e);
        }
    }
}
