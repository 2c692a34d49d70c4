package io.redtier.runtime.redis.dispatch;

import io.redtier.runtime.redis.script.ScriptCall;
import java.util.Set;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.commands.ProtocolCommand;

/** The kinds of commands that never share a round trip. A paused write delays all later commands of its connection. */
public enum Traffic {
    /** Redis answers these commands while writes are paused. */
    READ,
    WRITE,
    /** Writes with a longer timeout, see {@link AwaitedCall}. */
    AWAITED;

    private static final Set<ProtocolCommand> READS = Set.of(
            Command.GET,
            Command.GETRANGE,
            Command.STRLEN,
            Command.HGET,
            Command.HMGET,
            Command.HGETALL,
            Command.PING,
            Command.PTTL,
            Command.GETBIT,
            Command.BITCOUNT,
            Command.LLEN,
            Command.LRANGE,
            Command.ZCARD,
            Command.ZCOUNT,
            Command.ZRANGE,
            Command.ZREVRANGEBYSCORE,
            Command.ZREVRANK,
            Command.ZSCORE);

    public static Traffic of(CommandObject<?> command) {
        if (command instanceof ScriptCall script) {
            return script.isReadOnly() ? READ : WRITE;
        }
        if (command instanceof BulkCall bulk) {
            return bulk.commands().stream().allMatch(one -> of(one) == READ) ? READ : WRITE;
        }
        if (command instanceof AwaitedCall) {
            return AWAITED;
        }
        return READS.contains(command.getArguments().getCommand()) ? READ : WRITE;
    }
}
