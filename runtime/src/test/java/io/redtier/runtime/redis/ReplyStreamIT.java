package io.redtier.runtime.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.redis.dispatch.BorrowedConnection;
import io.redtier.runtime.testing.OneRedis;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;

/** Forces the timeout that about one in a hundred real pauses of {@code PausedProcessIT} would cause. */
@Timeout(30)
class ReplyStreamIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final int TIMEOUT_MILLIS = 500;

    private boolean pausesInNextRead;

    @Test
    void aReplyThatArrivedDuringAPauseIsRead() throws IOException {
        try (Socket socket = new PausingSocket();
                BorrowedConnection borrowed = borrow(socket)) {
            pausesInNextRead = true;

            assertThat(borrowed.connection().ping()).isTrue();
            assertThat(socket.getSoTimeout()).isEqualTo(TIMEOUT_MILLIS);
        }
    }

    @Test
    void aMissingReplyStillTimesOut() throws IOException {
        try (BorrowedConnection borrowed = borrow(new PausingSocket())) {
            borrowed.connection().sendCommand(Command.BLPOP, "empty", "10");

            assertThatThrownBy(borrowed.connection()::getOne).hasCauseInstanceOf(SocketTimeoutException.class);
        }
    }

    private static BorrowedConnection borrow(Socket socket) throws IOException {
        socket.setSoTimeout(TIMEOUT_MILLIS);
        Connection connection = new Connection(() -> socket);
        connection.connect();
        return BorrowedConnection.of(() -> connection);
    }

    private final class PausingSocket extends Socket {
        PausingSocket() throws IOException {
            super(InetAddress.getLoopbackAddress(), REDIS.server().port());
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read(byte[] buffer, int offset, int length) throws IOException {
                    if (pausesInNextRead) {
                        pausesInNextRead = false;
                        eventually().until(in::available, actual -> actual > 0);
                        throw new SocketTimeoutException("Read timed out");
                    }
                    return in.read(buffer, offset, length);
                }
            };
        }
    }
}
