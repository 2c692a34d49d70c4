package io.redtier.runtime.redis.dispatch;

import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.health.Failure.Delivery;
import io.redtier.runtime.redis.script.ScriptCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Pipelines many commands in one round trip, on a Redis Cluster in one per node. The keys of each command are in one
 * slot. The reply lists theirs in order, with
 * a {@link JedisException} where a command was refused or its node failed. Immutable.
 */
public final class BulkCall extends CommandObject<List<Object>> {
    private final List<CommandObject<?>> commands;
    private final Runnable meanwhile;

    public BulkCall(List<? extends CommandObject<?>> commands) {
        this(commands, () -> {});
    }

    /** @param meanwhile see {@link Batch#exchange} */
    public BulkCall(List<? extends CommandObject<?>> commands, Runnable meanwhile) {
        super(null, BuilderFactory.RAW_OBJECT_LIST);
        this.commands = List.copyOf(commands);
        this.meanwhile = meanwhile;
    }

    public List<CommandObject<?>> commands() {
        return commands;
    }

    /** Returns the same commands, with ordinary scripts in place of read-only scripts. */
    BulkCall writable() {
        return new BulkCall(
                commands.stream().<CommandObject<?>>map(ScriptCall::writable).toList(), meanwhile);
    }

    /**
     * Sends all over one connection.
     *
     * @param connections gives a connection for a large (true) or a small transfer
     * @param time the longest wait for the next bytes
     * @param bySlot whether only calls of one slot may be merged
     * @throws JedisException if the connection failed, or the server is not the one to ask
     */
    List<Object> send(
            Function<Boolean, BorrowedConnection> connections, Duration time, boolean bySlot, CallSizes sizes) {
        long bytes = 0;
        List<QueuedCall> calls = new ArrayList<>(commands.size());
        for (CommandObject<?> command : commands) {
            QueuedCall call = new QueuedCall(command, sizes.expected(command));
            bytes += call.bytes();
            call.take();
            calls.add(call);
        }
        try (BorrowedConnection borrowed = connections.apply(bytes >= CallSizes.SMALL_BATCH)) {
            new Batch(calls, bySlot)
                    .exchange(borrowed.connection(), time, meanwhile, new UnexpectedBytes(sizes, false));
        }
        List<Object> replies = new ArrayList<>(calls.size());
        for (QueuedCall call : calls) {
            try {
                replies.add(call.command().getBuilder().build(call.result()));
            } catch (JedisException e) {
                Failure failure = Failure.of(e);
                if (!failure.isAnswer()) {
                    // A primary can be demoted after it has run the first commands.
                    throw calls.stream().allMatch(QueuedCall::isRepeatable) ? e : failure.as(Delivery.UNKNOWN);
                }
                replies.add(e);
            }
        }
        return replies;
    }

    /** Returns the replies, or throws the first error. */
    public List<Object> executeOrThrow(UnifiedJedis client) {
        List<Object> replies = client.executeCommand(this);
        for (Object reply : replies) {
            if (reply instanceof JedisException error) {
                throw error;
            }
        }
        return replies;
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
