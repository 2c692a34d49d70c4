package io.redtier.runtime.redis.flow;

import java.io.FilterInputStream;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Connection;
import redis.clients.jedis.util.RedisInputStream;

/**
 * Reads the socket once more after a timeout. The JDK checks the time after it has found no data, so a {@link ProcessPause} between
 * those two steps ends in a timeout although the reply has arrived.
 *
 * <p>Jedis accepts no socket factory in Sentinel and Cluster mode, so this replaces a private field. The library contains its own copy
 * of Jedis, whose version an application cannot change.
 */
public final class ReplyStream extends RedisInputStream {
    private static final Logger LOG = LoggerFactory.getLogger(ReplyStream.class);
    private static final Field SOCKET = field("socket");
    private static final Field INPUT = field("inputStream");

    private ReplyStream(Socket socket) throws IOException {
        super(new SocketInput(socket));
    }

    /** Makes a connection that expects no reply use this class, and returns the connection. */
    public static Connection install(Connection connection) {
        try {
            if (SOCKET != null
                    && INPUT != null
                    && !(INPUT.get(connection) instanceof ReplyStream)
                    && SOCKET.get(connection) instanceof Socket socket) {
                INPUT.set(connection, new ReplyStream(socket));
            }
        } catch (IOException | IllegalAccessException e) {
            LOG.debug("could not replace the input stream of a connection", e);
        }
        return connection;
    }

    private static Field field(String name) {
        try {
            Field field = Connection.class.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException | RuntimeException e) {
            LOG.debug("reflection is unavailable, so a pause of this process can cause a timeout", e);
            return null;
        }
    }

    private static final class SocketInput extends FilterInputStream {
        private final Socket socket;

        SocketInput(Socket socket) throws IOException {
            super(socket.getInputStream());
            this.socket = socket;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            try {
                return in.read(buffer, offset, length);
            } catch (SocketTimeoutException e) {
                // With TLS, available() counts only the bytes that are already decrypted.
                int timeout = socket.getSoTimeout();
                socket.setSoTimeout(1);
                try {
                    return in.read(buffer, offset, length);
                } finally {
                    socket.setSoTimeout(timeout);
                }
            }
        }
    }
}
