package io.redtier.operator.acl;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

/** Asks a server which commands it has. Stateless. */
public final class ServerCommands {

    private ServerCommands() {}

    /** Those that workloads may run and that not every server has. */
    public static Set<String> ofWorkloads(Jedis redis) {
        return among(WorkloadCommands.notEverywhere(), redis);
    }

    /** Returns the commands that not every server has, and that workloads or the user for apps may run. */
    public static Set<String> ofApps(Jedis redis) {
        return among(ClientUser.optionalCommands(), redis);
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
