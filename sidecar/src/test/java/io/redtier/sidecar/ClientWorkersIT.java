package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.ApiWorld.Lines;
import io.redtier.sidecar.ApiWorld.Reply;
import io.redtier.sidecar.ClientProgram.Language;
import io.redtier.sidecar.api.ApiLimits;
import io.redtier.testredis.ReservedPorts;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Delivers jobs to the workers of the clients for Python and Node.js. */
@Timeout(300)
class ClientWorkersIT {
    /** The queue mails has the default settings. */
    private static final String POLICIES = """
            queues.mails.workers=5
            queues.brief.max-attempts=1
            queues.brief.timeout=2s
            queues.brief.visibility-timeout=2s
            queues.unhandled.max-attempts=1
            """;

    private static final Duration DEFAULT_VISIBILITY_TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    private final int port = ReservedPorts.next();
    private ApiWorld world;

    @BeforeEach
    void start() throws IOException {
        world = new ApiWorld(
                directory,
                POLICIES,
                ApiLimits.DEFAULT,
                Map.of(
                        "REDTIER_JOB_QUEUES", "mails,brief,unhandled",
                        "REDTIER_JOB_PORT", Integer.toString(port),
                        "REDTIER_JOB_PATH_PREFIX", "/shop"));
    }

    @AfterEach
    void stop() {
        world.close();
    }

    @ParameterizedTest
    @EnumSource
    void theHandlerDecidesTheOutcome(Language language) throws Exception {
        try (ClientProgram worker = worker(language);
                Lines events = world.stream("GET", "queues/mails/events")) {
            events.next("type", "subscribed");
            add("mails", "progress");
            assertThat(events.next("type", "progress").getInteger("progress")).isEqualTo(33);
            assertThat(events.next("type", "completed").getJsonObject("result").encode())
                    .isEqualTo("{\"sent\":\"progress\"}");

            Stream.of("reject", "postpone", "unserializable").forEach(action -> add("mails", action));
            add("brief", "fail");
            add("unhandled", "wait");

            assertThat(await("brief", "fail", "dead").get("error")).contains("no mailbox");
            assertThat(await("mails", "reject", "dead").get("error")).contains("no address");
            await("mails", "postpone", "completed");
            await("mails", "unserializable", "completed");
            await("unhandled", "wait", "delayed");
            assertThat(starts(worker))
                    .containsExactlyInAnyOrder(
                            "progress 1", "reject 1", "postpone 1", "postpone 1", "unserializable 1", "fail 1");
            try (Socket stranger = ApiWorld.send(port, "POST / HTTP/1.1\r\nHost: app\r\nContent-Length: 0\r\n\r\n")) {
                assertThat(ApiWorld.status(stranger)).isEqualTo(403);
            }
            try (ClientProgram second = worker(language)) {
                assertThat(second.awaitExit(1)).contains("redtier.io/job-port");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void sigtermLetsARunningJobFinishButNotOneThatHasTimedOut(Language language) throws Exception {
        try (ClientProgram worker = worker(language)) {
            add("mails", "read");
            add("brief", "hang");
            assertThat(await("brief", "hang", "dead").get("error")).contains("timeout");
            worker.awaitOutput("lost hang true");
            worker.awaitOutput("started read 1");

            worker.process.toHandle().destroy();
            patiently().until(this::isPortClosed);
            add("mails", "late");
            worker.process.getOutputStream().write('\n');
            worker.process.getOutputStream().close();

            assertThat(worker.awaitExit(0)).endsWith("stopped\n");
            assertThat(await("mails", "read", "completed").get("attempts")).isEqualTo("1");
            assertThat(await("mails", "late", "waiting").get("attempts")).isEqualTo("0");
        }
    }

    @ParameterizedTest
    @EnumSource
    void theJobOfAKilledWorkerMovesOnWithinTheVisibilityTimeout(Language language) throws Exception {
        try (ClientProgram killed = worker(language)) {
            add("mails", "read");
            killed.awaitOutput("started read 1");
            killed.process.toHandle().destroyForcibly();
        }
        try (ClientProgram next = worker(language)) {
            patiently().atMost(DEFAULT_VISIBILITY_TIMEOUT).until(() -> starts(next), List.of("read 2")::equals);
            await("mails", "read", "completed");
        }
    }

    @Test
    void theChildOfAHandlerKeepsNeitherTheJobNorThePortNorTheSignalHandlers() throws Exception {
        try (ClientProgram worker = worker(Language.PYTHON)) {
            add("mails", "fork");
            worker.awaitOutput("child ");
            String pid = worker.output().replaceAll("(?s).*child (\\d+).*", "$1");
            ProcessHandle child = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
            try {
                assertThat(Files.readString(Path.of("/proc", pid, "status")))
                        .as("SIGTERM is not caught")
                        .containsPattern("SigCgt:\\s*\\p{XDigit}{12}[0-3]");
                worker.process.toHandle().destroyForcibly();
                patiently().until(this::isPortClosed);
                patiently().until(() -> job("mails", "fork").get("error").contains("connection"));
            } finally {
                child.destroyForcibly();
            }
        }
    }

    @Slow
    @ParameterizedTest
    @EnumSource
    void aJobOf45SecondsRunsOnceWithDefaultSettings(Language language) throws Exception {
        try (ClientProgram worker = worker(language)) {
            add("mails", "long");

            assertThat(await("mails", "long", "completed").get("attempts")).isEqualTo("1");
            assertThat(starts(worker)).containsExactly("long 1");
        }
    }

    private ClientProgram worker(Language language) throws IOException {
        return new ClientProgram(
                language,
                world,
                Files.createTempFile(directory, "worker", ".log"),
                Map.of("REDTIER_JOB_PORT", Integer.toString(port), "REDTIER_JOB_TOKEN", ApiWorld.TOKEN),
                language == Language.PYTHON ? "worker.py" : "worker.js");
    }

    /** The action is both the job's payload and its ID. */
    private void add(String queue, String action) {
        Reply added = world.call("POST", "queues/" + queue + "/jobs?id=" + action, '"' + action + '"');
        assertThat(added.status()).isEqualTo(201);
    }

    private Reply job(String queue, String id) {
        return world.call("GET", "queues/" + queue + "/jobs/" + id);
    }

    private Reply await(String queue, String id, String state) {
        return patiently().until(() -> job(queue, id), job -> job.get("state").equals(state));
    }

    private static List<String> starts(ClientProgram worker) throws IOException {
        return worker.output()
                .lines()
                .filter(line -> line.startsWith("started "))
                .map(line -> line.substring("started ".length()))
                .toList();
    }

    private boolean isPortClosed() throws IOException {
        try {
            ApiWorld.send(port, "").close();
            return false;
        } catch (ConnectException e) {
            return true;
        }
    }
}
