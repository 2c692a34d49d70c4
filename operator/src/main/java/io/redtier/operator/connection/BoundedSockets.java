package io.redtier.operator.connection;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.time.Duration;
import redis.clients.jedis.DefaultJedisSocketFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Sockets as Jedis makes them, by which no reply comes that is larger or slower than any that the operator asks for.
 */
final class BoundedSockets extends DefaultJedisSocketFactory {

    /** Twice the largest that is asked for: what the instances of a workload report, and the users of a node. */
    private static final long LARGEST_REPLY = 16 << 20;

    private static final Duration LONGEST_REPLY = Duration.ofSeconds(10);

    private final SocketRules rules;

    BoundedSockets(HostAndPort node, JedisClientConfig config, SocketRules rules) {
        super(node, config);
        this.rules = rules;
    }

    @Override
    public Socket createSocket() {
        Socket socket = super.createSocket();
        try {
            // A name may lead elsewhere than when it was checked. Nothing of a user or password has been said yet.
            try {
                rules.addressCheck().accept(socket.getInetAddress());
            } catch (RuntimeException e) {
                socket.close();
                throw e;
            }
            return new Bounded(
                    socket,
                    new BoundedReplies(socket.getInputStream(), LARGEST_REPLY, LONGEST_REPLY, rules.shortensStrings()));
        } catch (IOException e) {
            throw new JedisConnectionException(e);
        }
    }

    /** Passes on what Jedis asks of a socket, which has the locks. */
    @SuppressWarnings("UnsynchronizedOverridesSynchronized")
    private static final class Bounded extends Socket {
        private final Socket socket;
        private final InputStream replies;

        Bounded(Socket socket, InputStream replies) {
            this.socket = socket;
            this.replies = replies;
        }

        @Override
        public InputStream getInputStream() {
            return replies;
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            return socket.getOutputStream();
        }

        @Override
        public int getSoTimeout() throws SocketException {
            return socket.getSoTimeout();
        }

        @Override
        public void setSoTimeout(int millis) throws SocketException {
            socket.setSoTimeout(millis);
        }

        @Override
        public SocketAddress getLocalSocketAddress() {
            return socket.getLocalSocketAddress();
        }

        @Override
        public SocketAddress getRemoteSocketAddress() {
            return socket.getRemoteSocketAddress();
        }

        @Override
        public boolean isBound() {
            return socket.isBound();
        }

        @Override
        public boolean isConnected() {
            return socket.isConnected();
        }

        @Override
        public boolean isClosed() {
            return socket.isClosed();
        }

        @Override
        public boolean isInputShutdown() {
            return socket.isInputShutdown();
        }

        @Override
        public boolean isOutputShutdown() {
            return socket.isOutputShutdown();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
