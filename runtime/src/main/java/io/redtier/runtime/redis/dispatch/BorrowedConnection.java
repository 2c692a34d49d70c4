package io.redtier.runtime.redis.dispatch;

import io.redtier.runtime.redis.flow.ReplyStream;
import io.redtier.runtime.redis.flow.Transfer;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.health.Failure.Cause;
import io.redtier.runtime.redis.health.Failure.Delivery;
import io.redtier.runtime.redis.script.ScriptCall;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisNoScriptException;

/**
 * A connection of a pool, which its borrower closes. A virtual thread leaves the return to a platform thread, because
 * the pool may then open a replacement, which an interrupt would abort.
 */
public record BorrowedConnection(Connection connection, Runnable returned) implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(BorrowedConnection.class);
    private static final int MAX_INTERRUPTS = 3;

    /** @param connections gives one that goes back by being closed */
    public static BorrowedConnection of(Supplier<Connection> connections) {
        return of(connections, () -> {});
    }

    /**
     * Borrows a connection even if the thread is interrupted meanwhile.
     *
     * @param returned runs after the connection is back in its pool
     */
    static BorrowedConnection of(Supplier<Connection> connections, Runnable returned) {
        boolean interrupted = false;
        try {
            for (int attempt = 1; ; attempt++) {
                try {
                    return new BorrowedConnection(ReplyStream.install(connections.get()), returned);
                } catch (JedisException e) {
                    Failure failure = Failure.of(e);
                    if (failure.cause() != Cause.CALLER || attempt == MAX_INTERRUPTS) {
                        throw failure.delivery() == Delivery.UNKNOWN ? failure.as(Delivery.NOT_SENT) : e;
                    }
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Returns the same loan, with a further task for its end. */
    BorrowedConnection afterReturn(Runnable task) {
        return new BorrowedConnection(connection, () -> {
            returned.run();
            task.run();
        });
    }

    /** Runs one call. */
    public <T> T execute(CommandObject<T> call) {
        return withTimeoutOf(call, () -> executeOn(connection, AwaitedCall.unwrap(call)));
    }

    private static <T> T executeOn(Connection connection, CommandObject<T> command) {
        try {
            return connection.executeCommand(command);
        } catch (JedisNoScriptException e) {
            if (command instanceof ScriptCall script) {
                return command.getBuilder().build(connection.executeCommand(script.bySource()));
            }
            throw e;
        }
    }

    /** Runs the commands of one call with that call's timeout, as one {@link Transfer}. */
    public <T> T withTimeoutOf(CommandObject<?> call, Supplier<T> commands) {
        Transfer transfer = Transfer.begin(connection, AwaitedCall.timeout(call, Duration.ZERO));
        try {
            return call instanceof AwaitedCall ? awaiting(call, commands) : commands.get();
        } catch (JedisConnectionException e) {
            throw transfer.explain(e);
        } finally {
            transfer.end();
        }
    }

    private <T> T awaiting(CommandObject<?> call, Supplier<T> commands) {
        int usual = connection.getSoTimeout();
        connection.setSoTimeout(Math.toIntExact(
                AwaitedCall.timeout(call, Duration.ofMillis(usual)).toMillis()));
        try {
            return commands.get();
        } finally {
            if (!connection.isBroken()) {
                connection.setSoTimeout(usual);
            }
        }
    }

    @Override
    public void close() {
        PlatformThreads.runSoon(() -> {
            try {
                connection.close();
            } catch (JedisException e) {
                // The pool could not replace a broken connection, which says nothing about the call.
                LOG.debug("could not return a connection to its pool", e);
            } finally {
                returned.run();
            }
        });
    }
}
