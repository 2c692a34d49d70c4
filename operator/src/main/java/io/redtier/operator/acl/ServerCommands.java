package io.redtier.operator.acl;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/** Asks a server which commands it has. Stateless. */
public final class ServerCommands {

    private ServerCommands() {}

    /** Those that workloads may run and that not every server has. */
    public static Set<String> ofWorkloads(Jedis redis) {
        Set<String> commands = withKeyChecks(WorkloadCommands.notEverywhere(), redis);
        commands.removeIf(command -> WorkloadCommands.loadsDumps(command) && clientUserLacks(command, redis));
        return commands;
    }

    /** Returns the commands that not every server has, and that workloads or the user for apps may run. */
    public static Set<String> ofApps(Jedis redis) {
        return withKeyChecks(ClientUser.optionalCommands(), redis);
    }

    private static Set<String> withKeyChecks(List<String> asked, Jedis redis) {
        Set<String> commands = among(asked, redis);
        commands.addAll(MultiKeyCommands.checkedBy(redis, commands));
        return commands;
    }

    /** The user for apps shows what a RedisCluster allows. Other servers have no such user, and may deny the question. */
    private static boolean clientUserLacks(String command, Jedis redis) {
        try {
            Object user = redis.sendCommand(Protocol.Command.ACL, "GETUSER", ClientUser.NAME);
            return user != null && !SafeEncoder.encodeObject(user).toString().contains("+" + command);
        } catch (JedisDataException e) {
            rethrowIfTemporary(e);
            return false;
        }
    }

    /** Rethrows an error such as BUSY, which says nothing about the server's commands. */
    static void rethrowIfTemporary(JedisDataException error) {
        if (Stream.of("ERR", "NOPERM").noneMatch(String.valueOf(error.getMessage())::startsWith)) {
            throw error;
        }
    }

    /** Returns those of the commands that the server has. */
    public static Set<String> among(List<String> asked, Jedis redis) {
        List<?> known = (List<?>) redis.sendCommand(
                Protocol.Command.COMMAND,
                Stream.concat(Stream.of("INFO"), asked.stream()).toArray(String[]::new));
        Set<String> having = new TreeSet<>();
        for (int i = 0; i < asked.size(); i++) {
            if (known.get(i) != null) {
                having.add(asked.get(i));
            }
        }
        return having;
    }
}
