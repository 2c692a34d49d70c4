package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.api.ApiLimits;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the app's responses, headers and closed connections do to a job. The test plays the app, one connection at a time. */
@Timeout(300)
class JobResponsesIT {
    private static final String TRACE_PARENT = "00-" + "1".repeat(32) + "-" + "2".repeat(16) + "-01";

    private ServerSocket port;
    private ApiWorld world;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        port = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
        port.setSoTimeout(30_000);
        world = new ApiWorld(
                directory,
                """
                queues.once.max-attempts=1
                queues.once.workers=1
                queues.twice.max-attempts=2
                queues.twice.timeout=2s
                queues.twice.backoff.initial=1m
                """,
                ApiLimits.DEFAULT,
                Map.of("REDTIER_JOB_PORT", Integer.toString(port.getLocalPort()), "REDTIER_JOB_QUEUES", "once,twice"));
    }

    @AfterEach
    void stop() throws IOException {
        port.close();
        world.close();
    }

    @Test
    void headersDelayAJobOrForbidItsRetry() throws IOException {
        assertThat(outcomeOf("a", "429 \r\nRetry-After: 600")).isEqualTo("delayed after 0 attempts");
        assertThat(outcomeOf("b", "503 \r\nRetry-After: Fri, 01 Jan 2100 00:00:00 GMT"))
                .isEqualTo("delayed after 0 attempts");
        assertThat(outcomeOf("c", "500 \r\nRetry-After: 600")).isEqualTo("delayed after 1 attempts");
        assertThat(outcomeOf("d", "429 \r\nRetry-After: soon")).isEqualTo("delayed after 1 attempts");
        assertThat(outcomeOf("e", "422 ")).isEqualTo("delayed after 1 attempts");
        assertThat(outcomeOf("f", "422 \r\nRedtier-Retry: false")).isEqualTo("dead after 1 attempts");
    }

    @Test
    void aJobOnAConnectionThatTheAppHasClosedUnreadIsSentAgain() throws IOException {
        add("once", "first");
        add("once", "second");
        try (Socket kept = accept()) {
            respond(kept, "200 ");
            patiently().until(() -> kept.getInputStream().available(), value -> value > 0);
        }

        try (Socket next = accept()) {
            respond(next, "200 ");
        }

        assertThat(outcome("once", "second")).isEqualTo("completed after 1 attempts");
    }

    @Test
    void aRestartOfTheAppsContainerUsesAnAttempt() throws Exception {
        add("once", "poison");
        try (Socket delivery = accept()) {
            read(delivery);
            world.management("/health/quiet?longest=0s");
            port.close();
        }

        assertThat(outcome("once", "poison")).isEqualTo("dead after 1 attempts");
    }

    @Test
    void aHangingJobFailsAtItsTimeoutBesideAnotherJobAndItsConnectionIsClosed() throws IOException {
        add("once", "long");
        try (Socket first = accept()) {
            add("twice", "behind");
            try (Socket hanging = accept()) {
                hanging.getInputStream().transferTo(OutputStream.nullOutputStream());
            }
            respond(first, "200 ");
        }

        assertThat(outcome("twice", "behind")).isEqualTo("delayed after 1 attempts");
        assertThat(world.call("GET", "queues/twice/jobs/behind").get("error"))
                .contains("neither ended nor reported progress within its timeout of 2s");
    }

    @Test
    void aJobThatWaitsInTheAppDoesNotTimeOutWhileTheJobBeforeItReportsProgress() throws IOException {
        add("once", "long");
        try (Socket first = accept()) {
            add("twice", "behind");
            try (Socket waiting = accept()) {
                patiently()
                        .during(Duration.ofSeconds(3))
                        .until(() -> world.call("POST", "queues/once/jobs/long/progress")
                                        .status()
                                == 204);
                assertThat(world.call("GET", "queues/twice/jobs/behind").get("state"))
                        .isEqualTo("running");
                respond(first, "200 ");
                respond(waiting, "200 ");
            }
        }

        assertThat(outcome("twice", "behind")).isEqualTo("completed after 1 attempts");
    }

    @Test
    void aJobKeepsTheCallersTraceContextWithoutTracing() throws IOException {
        try (Socket caller = world.open(
                "POST",
                "queues/once/jobs",
                "traceparent: " + TRACE_PARENT
                        + "\r\ntracestate: a=1\r\ntracestate: b=2\r\nContent-Length: 1\r\n\r\n1")) {
            assertThat(ApiWorld.status(caller)).isEqualTo(201);
        }

        try (Socket delivery = accept()) {
            assertThat(read(delivery)).contains("traceparent: " + TRACE_PARENT + "\r\n", "tracestate: a=1,b=2\r\n");
        }
    }

    private String outcomeOf(String id, String response) throws IOException {
        add("twice", id);
        try (Socket delivery = accept()) {
            respond(delivery, response + "\r\nConnection: close");
        }
        return outcome("twice", id);
    }

    private void add(String queue, String id) {
        assertThat(world.call("POST", "queues/" + queue + "/jobs?id=" + id, "1").status())
                .isEqualTo(201);
    }

    /** Returns the next connection with a request. Skips the connections with which the sidecar checks the port. */
    private Socket accept() throws IOException {
        while (!Thread.currentThread().isInterrupted()) {
            Socket socket = port.accept();
            if (socket.getInputStream().read() >= 0) {
                return socket;
            }
            socket.close();
        }
        throw new InterruptedIOException("no job was delivered");
    }

    private static String read(Socket delivery) throws IOException {
        StringBuilder request = new StringBuilder();
        for (int next = delivery.getInputStream().read();
                next >= 0 && next != '}';
                next = delivery.getInputStream().read()) {
            request.append((char) next);
        }
        return request.toString();
    }

    private static void respond(Socket delivery, String statusAndHeaders) throws IOException {
        read(delivery);
        delivery.getOutputStream()
                .write(("HTTP/1.1 " + statusAndHeaders + "\r\nContent-Length: 0\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII));
    }

    private String state(String queue, String id) {
        return world.call("GET", "queues/" + queue + "/jobs/" + id).get("state");
    }

    private String outcome(String queue, String id) {
        String state = patiently().until(() -> state(queue, id), now -> !now.equals("running"));
        return state + " after "
                + world.call("GET", "queues/" + queue + "/jobs/" + id).get("attempts") + " attempts";
    }
}
