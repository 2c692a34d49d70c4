package io.redtier.runtime.redis;

import redis.clients.jedis.exceptions.JedisConnectionException;

/** Thrown if a connection has failed before the command was sent. */
final class NotSentException extends JedisConnectionException {
    private static final long serialVersionUID = 1L;

    NotSentException(String message, Throwable cause) {
        super(message, cause);
    }
}
