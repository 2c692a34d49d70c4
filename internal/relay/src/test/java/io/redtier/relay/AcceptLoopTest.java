package io.redtier.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AcceptLoopTest {
    private static final int FAILURES = 3;

    /** Fails several times, accepts one connection, and then closes. */
    private static final class ExhaustedSocket extends ServerSocket {
        final List<Long> attempts = new ArrayList<>();

        ExhaustedSocket() throws IOException {
            super(0, 1, InetAddress.getLoopbackAddress());
        }

        @Override
        public Socket accept() throws IOException {
            attempts.add(System.nanoTime());
            if (attempts.size() <= FAILURES) {
                throw new IOException("Too many open files");
            }
            if (attempts.size() > FAILURES + 1) {
                close();
            }
            return super.accept();
        }
    }

    @Test
    void pausesAfterEachFailureWarnsOnceAndRecovers() throws IOException {
        try (ExhaustedSocket server = new ExhaustedSocket();
                Socket client = new Socket(server.getInetAddress(), server.getLocalPort())) {
            List<Socket> accepted = new ArrayList<>();

            String log = logOf(new AcceptLoop(server, accepted::add));

            assertThat(accepted).extracting(Socket::getPort).containsExactly(client.getLocalPort());
            accepted.get(0).close();
            for (int i = 0; i < FAILURES; i++) {
                assertThat(Duration.ofNanos(server.attempts.get(i + 1) - server.attempts.get(i)))
                        .isGreaterThan(Duration.ofMillis(50));
            }
            assertThat(log.lines().filter(line -> line.contains("cannot accept")))
                    .singleElement()
                    .asString()
                    .contains("WARN", "Port " + server.getLocalPort(), "Too many open files");
        }
    }

    private static String logOf(Runnable action) {
        PrintStream original = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            action.run();
        } finally {
            System.setErr(original);
        }
        return log.toString(UTF_8);
    }
}
