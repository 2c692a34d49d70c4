package io.redtier.runtime.redis.script;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;

/**
 * A call of a script by its hash (EVALSHA). It is encoded when it is sent, since it may be merged before. Immutable.
 */
public final class ScriptCall extends CommandObject<Object> {
    private final Script script;
    private final List<String> keys;
    private final List<byte[]> args;
    private final @Nullable ScriptMerge merge;
    private final boolean readOnly;

    /**
     * @param keys  of one slot, one or more
     * @param merge how it becomes one with others, or null if it is always sent by itself
     */
    public ScriptCall(Script script, List<String> keys, List<byte[]> args, @Nullable ScriptMerge merge) {
        this(script, keys, args, merge, false);
    }

    private ScriptCall(
            Script script, List<String> keys, List<byte[]> args, @Nullable ScriptMerge merge, boolean readOnly) {
        super(null, BuilderFactory.RAW_OBJECT);
        this.script = script;
        this.keys = keys;
        this.args = args;
        this.merge = merge;
        this.readOnly = readOnly;
    }

    /** Returns this call as EVALSHA_RO, which Redis answers while writes are paused. */
    public ScriptCall readOnly() {
        return new ScriptCall(script, keys, args, null, true);
    }

    public boolean isReadOnly() {
        return readOnly;
    }

    /** Returns a read-only script as an ordinary script, and any other command unchanged. */
    @SuppressWarnings("unchecked")
    public static <T> CommandObject<T> writable(CommandObject<T> command) {
        return command instanceof ScriptCall call && call.readOnly
                ? (CommandObject<T>) new ScriptCall(call.script, call.keys, call.args, null)
                : command;
    }

    public List<String> keys() {
        return keys;
    }

    public List<byte[]> args() {
        return args;
    }

    public @Nullable ScriptMerge merge() {
        return merge;
    }

    public Script script() {
        return script;
    }

    @Override
    public CommandArguments getArguments() {
        return arguments(readOnly ? Command.EVALSHA_RO : Command.EVALSHA, script.sha());
    }

    /** The same call for a server that does not know the script (yet, or after a failover): it will know it then. */
    public CommandObject<Object> bySource() {
        return new CommandObject<>(
                arguments(readOnly ? Command.EVAL_RO : Command.EVAL, script.source()), BuilderFactory.RAW_OBJECT);
    }

    private CommandArguments arguments(Command command, byte[] what) {
        CommandArguments arguments =
                new CommandArguments(command).add(uncopied(what)).add(keys.size());
        for (String key : keys) {
            arguments.key(uncopied(key.getBytes(StandardCharsets.UTF_8)));
        }
        for (byte[] arg : args) {
            arguments.add(uncopied(arg));
        }
        return arguments;
    }

    /** Jedis would copy an array. */
    private static Rawable uncopied(byte[] bytes) {
        return () -> bytes;
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
