package io.redtier.runtime.redis.dispatch;

import io.redtier.runtime.redis.flow.ReplySizes;
import io.redtier.runtime.redis.script.ScriptCall;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol.Command;

/** Estimates the bytes that commands transfer in both directions. Thread-safe. */
public final class CallSizes {
    /** A call of this size shares no round trip with smaller calls. */
    public static final int LARGE_CALL = 64 * 1024;
    /** A batch of small calls is full at this size. */
    public static final int SMALL_BATCH = 256 * 1024;
    /** A batch of large calls is full at this size. */
    public static final int LARGE_BATCH = 1024 * 1024;

    private final ReplySizes replies = new ReplySizes();

    public long expected(CommandObject<?> call) {
        CommandObject<?> command = AwaitedCall.unwrap(call);
        if (command instanceof ScriptCall script && script.merge() != null) {
            // Decisions of rate limits are small.
            return 0;
        }
        return ofRequest(command)
                + (replies.isEmpty() ? 0 : replies.expected(hash(command, true), hash(command, false)));
    }

    /** Learns from a reply, and returns its size. */
    public long record(CommandObject<?> call, long expected, Object reply) {
        long bytes = of(reply);
        if (Math.max(bytes, expected) >= ReplySizes.SMALL_BYTES) {
            CommandObject<?> command = AwaitedCall.unwrap(call);
            replies.record(hash(command, true), hash(command, false), (int) Math.min(bytes, Integer.MAX_VALUE));
        }
        return bytes;
    }

    static long ofRequest(CommandObject<?> command) {
        long bytes = 0;
        if (command instanceof ScriptCall script) {
            for (byte[] argument : script.args()) {
                bytes += argument.length;
            }
        } else {
            CommandArguments arguments = command.getArguments();
            for (int i = 2; i < arguments.size(); i++) {
                bytes += arguments.get(i).getRaw().length;
            }
        }
        return bytes;
    }

    static long of(Object reply) {
        if (reply instanceof byte[] bytes) {
            return bytes.length;
        }
        if (reply instanceof String text) {
            return text.length();
        }
        if (reply instanceof Collection<?> all) {
            long bytes = 0;
            for (Object one : all) {
                bytes += of(one);
            }
            return bytes;
        }
        return reply instanceof Map<?, ?> map ? of(map.values()) : Long.BYTES;
    }

    /** Hashes the operation and its first key. A group is the part of the key before its hash tag. */
    private static int hash(CommandObject<?> command, boolean group) {
        if (command instanceof ScriptCall script) {
            String key = script.keys().get(0);
            int tag = group ? key.indexOf('{') : -1;
            return System.identityHashCode(script.script()) + (tag < 0 ? key : key.substring(0, tag)).hashCode();
        }
        CommandArguments arguments = command.getArguments();
        int hash = arguments.getCommand() == Command.GETRANGE
                ? Arrays.hashCode(arguments.get(3).getRaw())
                : arguments.getCommand().hashCode();
        if (arguments.size() > 1) {
            for (byte one : arguments.get(1).getRaw()) {
                if (group && one == '{') {
                    break;
                }
                hash = 31 * hash + one;
            }
        }
        return hash;
    }
}
