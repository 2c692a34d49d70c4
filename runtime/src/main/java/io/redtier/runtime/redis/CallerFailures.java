package io.redtier.runtime.redis;

import java.net.SocketException;
import java.nio.channels.ClosedByInterruptException;
import java.util.function.Supplier;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisException;

/** Tells failures that callers cause, such as interrupts, from failures of Redis. Pure functions. */
final class CallerFailures {
    private static final int MAX_INTERRUPTS = 3;

    private CallerFailures() {}

    /** The thread that sent the calls of others was interrupted: the outcome of these calls is unknown. */
    static final class SenderInterrupted extends RuntimeException {
        SenderInterrupted(Throwable cause) {
            super("the thread that was sending the call was interrupted or failed", cause);
        }
    }

    /** Whether the caller caused the failure, so that it says nothing about Redis. */
    static boolean isCausedByCaller(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof InterruptedException
                    || cause instanceof ClosedByInterruptException
                    || cause instanceof SenderInterrupted
                    // Message of a socket whose virtual thread was interrupted.
                    || cause instanceof SocketException && "Closed by interrupt".equals(cause.getMessage())) {
                return true;
            }
        }
        return false;
    }

    /** Borrows a connection even if the thread is interrupted meanwhile; the interrupt is restored after. */
    static Connection borrow(Supplier<Connection> connections) {
        boolean interrupted = false;
        try {
            for (int i = 1; ; i++) {
                try {
                    return connections.get();
                } catch (JedisException e) {
                    if (!(e.getCause() instanceof InterruptedException) || i == MAX_INTERRUPTS) {
                        throw e;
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
}
