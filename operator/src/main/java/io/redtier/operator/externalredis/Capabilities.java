package io.redtier.operator.externalredis;

import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.externalredis.ExternalRedisStatus;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.operator.status.Brief;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * What a primary can do, as found with commands that change nothing. Immutable.
 *
 * @param sharded whether it rejects a script whose keys are in different hash slots
 * @param missingCommands the optional commands that it does not have, and the commands that its scripts cannot call
 */
record Capabilities(boolean sharded, List<String> missingCommands) {

    /** Their slots, 15495 and 3300, are far apart, so that they are also on different shards. */
    private static final List<String> KEYS = List.of("redtier:probe:{a}", "redtier:probe:{b}");

    private static final Pattern MISSING = Pattern.compile(
            "^ERR.*(unknown command|unsupported|not supported|disabled|command.* not allowed)",
            Pattern.CASE_INSENSITIVE);

    /** @param shared whether workloads use the operator's Redis user */
    static Capabilities probe(Jedis jedis, ExternalRedis external, boolean shared) {
        ExternalRedisStatus status = Optional.ofNullable(external.getStatus()).orElseGet(ExternalRedisStatus::new);
        Capabilities before = new Capabilities(
                Boolean.TRUE.equals(status.getSharded()),
                Optional.ofNullable(status.getMissingCommands()).orElse(List.of()));
        List<String> missing = new ArrayList<>();
        if (before.lacks("ROLE", error(() -> jedis.sendCommand(Command.ROLE)), shared)) {
            missing.add("ROLE");
        }
        // Waits for no replica, so it returns immediately.
        if (before.lacks("WAIT", error(() -> jedis.sendCommand(Command.WAIT, "0", "1")), shared)) {
            missing.add("WAIT");
        }
        for (ScriptProbe probe : ScriptProbe.values()) {
            if (ScriptProbe.isMissing(probe.refusal(jedis), shared, before.missingCommands.contains(probe.name()))) {
                missing.add(probe.name());
            }
        }
        // A node of a Redis Cluster is not a proxy for shards.
        boolean sharded = external.getSpec().getMode() != Mode.Cluster
                && before.isShardedAfter(error(() -> jedis.eval("return 1", KEYS, List.of())));
        return new Capabilities(sharded, List.copyOf(missing));
    }

    /** Returns whether the command is missing after this reply. An error such as BUSY changes nothing. */
    boolean lacks(String command, Optional<String> error, boolean shared) {
        if (error.isEmpty()) {
            return false;
        }
        if (error.get().startsWith("NOPERM")) {
            // A command that the operator's user may not run can still be allowed for the users of workloads.
            return shared;
        }
        return MISSING.matcher(error.get()).find() || missingCommands.contains(command);
    }

    /** Returns whether the server is sharded after this reply to a script with keys in two slots. */
    boolean isShardedAfter(Optional<String> error) {
        return error.filter(message -> sharded || message.contains("CROSSSLOT")).isPresent();
    }

    private static Optional<String> error(Runnable command) {
        try {
            command.run();
            return Optional.empty();
        } catch (JedisDataException e) {
            return Optional.of(Brief.quote(e.getMessage()));
        }
    }
}
