package io.redtier.operator.externalredis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * What a primary can do, as found with commands that change nothing. Immutable.
 *
 * @param sharded whether it rejects a script whose keys are in different hash slots
 * @param missingCommands the optional commands that it does not have
 */
record Capabilities(boolean sharded, List<String> missingCommands) {

    /** Their slots, 15495 and 3300, are far apart, so that they are also on different shards. */
    private static final List<String> KEYS = List.of("redtier:probe:{a}", "redtier:probe:{b}");

    /** @param clusterMode whether the server is a node of a Redis Cluster, which is not a proxy for shards */
    static Capabilities probe(Jedis jedis, boolean clusterMode) {
        List<String> missing = new ArrayList<>();
        if (isMissing(() -> jedis.sendCommand(Command.ROLE))) {
            missing.add("ROLE");
        }
        // Waits for no replica, so it returns immediately.
        if (isMissing(() -> jedis.sendCommand(Command.WAIT, "0", "1"))) {
            missing.add("WAIT");
        }
        boolean sharded = !clusterMode
                && error(() -> jedis.eval("return 1", KEYS, List.of()))
                        .filter(e -> String.valueOf(e.getMessage()).contains("CROSSSLOT"))
                        .isPresent();
        return new Capabilities(sharded, List.copyOf(missing));
    }

    /** A command that the operator's user may not run can still be allowed for workloads. */
    private static boolean isMissing(Runnable command) {
        return error(command)
                .filter(e -> !(e instanceof JedisAccessControlException))
                .filter(e -> String.valueOf(e.getMessage()).startsWith("ERR"))
                .isPresent();
    }

    private static Optional<JedisDataException> error(Runnable command) {
        try {
            command.run();
            return Optional.empty();
        } catch (JedisDataException e) {
            return Optional.of(e);
        }
    }
}
