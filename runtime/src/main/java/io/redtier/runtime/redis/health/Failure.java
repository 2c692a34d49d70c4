package io.redtier.runtime.redis.health;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.document.UnusableNode;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedByInterruptException;
import java.util.NoSuchElementException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * What became of a failed command, and why. Only this class interprets the errors of Redis and Jedis.
 *
 * @param ofShard whether only one shard of a Redis Cluster has failed, whose {@link NodeHealth} has recorded that
 * @param error   the exception to report
 */
public record Failure(Delivery delivery, Cause cause, boolean ofShard, RuntimeException error) {
    /** Redis 6 wraps the error of a script's command. Later words of an error may be the application's data. */
    private static final Pattern CODE = Pattern.compile("(?:ERR (?:Error running script .*?: -)?)?([A-Z]+)\\b");

    public enum Delivery {
        NOT_SENT,
        /** Redis has not run the command. */
        REJECTED,
        /** Redis has answered with an error, which may follow the writes of a script. */
        ANSWERED,
        /** Redis may have run the command, or may still run it. */
        UNKNOWN
    }

    public enum Cause {
        /** A thread of the application was interrupted, or has failed. */
        CALLER,
        NO_FREE_CONNECTION,
        /** The circuit breaker is open, or there is no node to ask. */
        SUSPENDED,
        /** The write was held back for a command timeout. */
        WRITES_PAUSED,
        TIMEOUT,
        CONNECTION_LOST,
        /** Any other error of Jedis, such as a pool that a reconnect has closed. */
        CLIENT_ERROR,
        /** The node is no primary, is not ready, or denies access. */
        NODE_UNUSABLE,
        /** The node lacks the script, or does not serve the slot now. */
        REDIRECTED,
        /** The node is healthy, but rejects such commands for now. */
        TRY_LATER,
        COMMAND_ERROR
    }

    /** Returns the meaning of an exception. Without evidence to the contrary, the command may have run. */
    public static Failure of(RuntimeException e) {
        if (e instanceof RedisUnavailableException) {
            return e.getCause() instanceof RuntimeException cause
                    ? of(cause)
                    : new Failure(Delivery.NOT_SENT, Cause.SUSPENDED, false, e);
        }
        if (e instanceof CallFailedException known) {
            return known.failure();
        }
        if (e instanceof JedisDataException) {
            Cause cause = causeOfReply(String.valueOf(e.getMessage()));
            return new Failure(cause == Cause.COMMAND_ERROR ? Delivery.ANSWERED : Delivery.REJECTED, cause, false, e);
        }
        if (e.getClass() == JedisException.class && e.getCause() instanceof NoSuchElementException) {
            return new Failure(Delivery.NOT_SENT, Cause.NO_FREE_CONNECTION, false, e);
        }
        return new Failure(Delivery.UNKNOWN, causeInChain(e), false, e);
    }

    private static Cause causeOfReply(String reply) {
        Matcher code = CODE.matcher(reply);
        return switch (code.lookingAt() ? code.group(1) : "") {
            case "READONLY", "LOADING", "MASTERDOWN", "UNBLOCKED", "WRONGPASS", "NOAUTH" -> Cause.NODE_UNUSABLE;
            case "NOSCRIPT", "MOVED", "ASK", "TRYAGAIN", "CLUSTERDOWN" -> Cause.REDIRECTED;
            case "NOREPLICAS", "MISCONF", "BUSY" -> Cause.TRY_LATER;
            default -> Cause.COMMAND_ERROR;
        };
    }

    private static Cause causeInChain(RuntimeException e) {
        for (Throwable link = e; link != null; link = link.getCause()) {
            if (link instanceof InterruptedException
                    || link instanceof ClosedByInterruptException
                    // Message of a socket whose virtual thread was interrupted.
                    || (link instanceof SocketException && "Closed by interrupt".equals(link.getMessage()))) {
                return Cause.CALLER;
            }
            if (link instanceof SocketTimeoutException) {
                return Cause.TIMEOUT;
            }
        }
        return e instanceof JedisConnectionException ? Cause.CONNECTION_LOST : Cause.CLIENT_ERROR;
    }

    /** Returns the {@link UnusableNode#reason} for the failure of a call or of an attempt to connect. */
    public static String reason(Throwable failure) {
        if (failure instanceof SSLHandshakeException) {
            return UnusableNode.TLS_FAILED;
        }
        if (failure instanceof JedisDataException) {
            String message = String.valueOf(failure.getMessage());
            return Stream.of("WRONGPASS", "NOAUTH", "NOPERM", "AUTH ").anyMatch(message::contains)
                    ? UnusableNode.AUTHENTICATION_FAILED
                    : UnusableNode.NOT_READY;
        }
        // When Jedis has tried several nodes, the first error is a suppressed exception.
        Throwable[] suppressed = failure.getSuppressed();
        Throwable cause = failure.getCause() == null && suppressed.length > 0 ? suppressed[0] : failure.getCause();
        return cause == null ? UnusableNode.UNREACHABLE : reason(cause);
    }

    /** Returns the error reply of Redis, or "" if the failure is none. */
    public String reply() {
        return error instanceof JedisDataException ? String.valueOf(error.getMessage()) : "";
    }

    /** Returns whether a healthy node has answered. */
    public boolean isAnswer() {
        return !ofShard && (cause == Cause.REDIRECTED || cause == Cause.TRY_LATER || cause == Cause.COMMAND_ERROR);
    }

    /** Returns whether a reply was overdue, which a pause of a healthy node also causes. */
    public boolean isSilence() {
        return cause == Cause.TIMEOUT || cause == Cause.WRITES_PAUSED;
    }

    /** Returns whether a later attempt may succeed, and is safe. Every retry of a failed call needs this. */
    public boolean permitsRetry(boolean idempotent) {
        return delivery != Delivery.ANSWERED && (idempotent || delivery != Delivery.UNKNOWN);
    }

    /** Returns whether another connection or client is worth a try. Rate limits must not wait for a Redis that is down. */
    public boolean permitsImmediateRetry(boolean idempotent) {
        return permitsRetry(idempotent)
                && switch (cause) {
                    case NODE_UNUSABLE, CLIENT_ERROR, CALLER -> true;
                    case NO_FREE_CONNECTION -> false;
                    default -> idempotent && !isAnswer();
                };
    }

    /** Returns an exception with the same cause, for code that knows better what became of the command. */
    public CallFailedException as(Delivery known) {
        return new CallFailedException(known, cause, ofShard, error.getMessage(), error);
    }

    /** Returns an exception that attributes this failure to one shard. */
    public CallFailedException onShard(String node) {
        return new CallFailedException(delivery, cause, true, "node " + node + ": " + error.getMessage(), error);
    }
}
