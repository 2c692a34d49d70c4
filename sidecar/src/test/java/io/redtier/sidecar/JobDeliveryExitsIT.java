package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.api.ApiLimits;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whether a job uses an attempt if its app or its sidecar exits without a hook. */
@Timeout(300)
class JobDeliveryExitsIT {
    private ServerSocket port;
    private ApiWorld world;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        port.setSoTimeout(60_000);
        world = new ApiWorld(
                directory,
                "queues.once.max-attempts=1",
                ApiLimits.DEFAULT,
                Map.of("REDTIER_JOB_PORT", Integer.toString(port.getLocalPort()), "REDTIER_JOB_QUEUES", "once"));
    }

    @AfterEach
    void stop() throws IOException {
        port.close();
        world.close();
    }

    @Test
    void anAppThatExitsBeforeItReadsTheJobCostsNoAttempt() throws IOException {
        try (Socket delivery = deliver("unread")) {
            // Resets the connection, as the kernel does when a process exits with unread data.
            delivery.setSoLinger(true, 0);
            port.close();
        }

        assertThat(outcome("unread")).isEqualTo("waiting after 0 attempts");
    }

    @Test
    void anAppThatExitsAfterItHasReadTheJobCostsAnAttempt() throws IOException {
        try (Socket delivery = deliver("fatal")) {
            readJob(delivery);
            port.close();
        }

        assertThat(outcome("fatal")).isEqualTo("dead after 1 attempts");
    }

    @Test
    void anAppThatClosesItsPortAndRespondsWith503CostsNoAttempt() throws IOException {
        try (Socket delivery = deliver("first")) {
            respond(delivery, 200);
        }
        assertThat(outcome("first")).isEqualTo("completed after 1 attempts");

        try (Socket delivery = deliver("last")) {
            port.close();
            respond(delivery, 503);
        }

        assertThat(outcome("last")).isEqualTo("waiting after 0 attempts");
    }

    @Test
    void aSidecarThatExitsCostsNoAttempt() throws IOException {
        try (Socket delivery = deliver("running")) {
            world.sidecar.localApi().drain(System.nanoTime());

            assertThat(outcome("running")).isEqualTo("waiting after 0 attempts");
        }
    }

    /** Adds a job, and returns its connection. Skips the connections with which the sidecar checks the port. */
    private Socket deliver(String id) throws IOException {
        assertThat(world.call("POST", "queues/once/jobs?id=" + id, "1").status())
                .isEqualTo(201);
        while (true) {
            Socket socket = port.accept();
            if (socket.getInputStream().read() >= 0) {
                return socket;
            }
            socket.close();
        }
    }

    private static void readJob(Socket delivery) throws IOException {
        int next;
        do {
            next = delivery.getInputStream().read();
        } while (next >= 0 && next != '}');
    }

    private static void respond(Socket delivery, int status) throws IOException {
        readJob(delivery);
        String response = "HTTP/1.1 " + status + " \r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
        delivery.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
    }

    private String outcome(String id) {
        JsonObject job = patiently()
                .until(() -> world.call("GET", "queues/once/jobs/" + id).json(), now -> !now.getString("state")
                        .equals("running"));
        return job.getString("state") + " after " + job.getInteger("attempts") + " attempts";
    }
}
