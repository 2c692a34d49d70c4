package io.redtier.runtime.redis.dispatch;

import io.redtier.runtime.contract.UnsentMessages;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.health.Failure.Delivery;
import io.redtier.runtime.redis.script.ScriptCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.executors.CommandExecutor;

/**
 * Publishes the {@link UnsentMessages} of scripts in a second round trip, and gives callers the ordinary reply. A call fails if its
 * messages do. Thread-safe.
 */
public record PublishingExecutor(CommandExecutor next) implements CommandExecutor {

    @Override
    @SuppressWarnings("unchecked")
    public <T> T executeCommand(CommandObject<T> command) {
        T reply = next.executeCommand(command);
        if (command instanceof BulkCall bulk) {
            return (T) completed(bulk.commands(), (List<Object>) reply);
        }
        if (unsent(command, reply).isEmpty()) {
            return reply;
        }
        Object result = completed(List.of(command), List.of(reply)).getFirst();
        if (result instanceof JedisException failure) {
            throw failure;
        }
        return (T) result;
    }

    private List<Object> completed(List<CommandObject<?>> commands, List<Object> replies) {
        List<Integer> senders = new ArrayList<>();
        List<CommandObject<?>> messages = new ArrayList<>();
        List<Object> results = replies;
        for (int i = 0; i < commands.size(); i++) {
            UnsentMessages unsent = unsent(commands.get(i), replies.get(i)).orElse(null);
            if (unsent != null) {
                results = messages.isEmpty() ? new ArrayList<>(replies) : results;
                results.set(i, unsent.reply());
                for (byte[] message : unsent.messages()) {
                    senders.add(i);
                    messages.add(publish(unsent.channel(), message));
                }
            }
        }
        List<Object> outcomes = messages.isEmpty() ? List.of() : send(messages);
        for (int i = 0; i < outcomes.size(); i++) {
            if (outcomes.get(i) instanceof JedisException failure) {
                results.set(senders.get(i), afterWrites(failure));
            }
        }
        return results;
    }

    private List<Object> send(List<CommandObject<?>> messages) {
        try {
            return next.executeCommand(new BulkCall(messages));
        } catch (JedisException e) {
            throw afterWrites(e);
        }
    }

    /** The script has run, even if its message was never sent. */
    private static JedisException afterWrites(JedisException error) {
        Failure failure = Failure.of(error);
        return failure.delivery() == Delivery.ANSWERED ? error : failure.as(Delivery.UNKNOWN);
    }

    private static Optional<UnsentMessages> unsent(CommandObject<?> command, Object reply) {
        return AwaitedCall.unwrap(command) instanceof ScriptCall call
                        && call.script().leavesMessages()
                ? UnsentMessages.in(reply)
                : Optional.empty();
    }

    /** The channel counts as a key, so that the command goes to the primary of its slot. */
    private static CommandObject<?> publish(byte[] channel, byte[] message) {
        return new CommandObject<>(
                new CommandArguments(Command.PUBLISH).key(channel).add(message), BuilderFactory.RAW_OBJECT);
    }

    @Override
    public void close() throws Exception {
        next.close();
    }
}
