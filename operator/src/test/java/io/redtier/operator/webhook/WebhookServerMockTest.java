package io.redtier.operator.webhook;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.redtier.devcluster.apiserver.http.ServerCertificate;
import io.redtier.operator.WebhookFiles;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.operator.admission.NamespaceLimitsCache;
import io.redtier.testredis.NeedsLinux;
import io.redtier.testredis.Slow;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The webhook as API servers see it. */
class WebhookServerMockTest {

    private static final String HELLO =
            "{\"containers\": [{\"name\": \"hello\", \"ports\": [{\"name\": \"http\", \"containerPort\": 8080}]}]}";

    private final WebhookFiles files = WebhookFiles.create();
    private final ServerCertificate certificate = files.certificate();
    private final int port = files.port();
    private final WebhookServer server;
    /** No review is answered before it opens. */
    private volatile CountDownLatch held = new CountDownLatch(0);

    private volatile boolean asked;

    WebhookServerMockTest() {
        InjectionSettings settings = new SmallRyeConfigBuilder()
                .withMapping(InjectionSettings.class)
                .withSources(new PropertiesConfigSource(files.settings(), "test", 200))
                .build()
                .getConfigMapping(InjectionSettings.class);
        AdmissionReviews reviews = new AdmissionReviews(settings, new KubernetesSerialization()) {
            @Override
            public String answer(String review, boolean mayDeny, NamespaceLimits limits, JobOwner owner)
                    throws JsonProcessingException {
                asked = true;
                awaitQuietly(held);
                return super.answer(review, mayDeny, limits, owner);
            }
        };
        NamespaceLimitsCache noLimits = new NamespaceLimitsCache(null, Clock.systemUTC()) {
            @Override
            public NamespaceLimits get(String namespace) {
                return NamespaceLimits.NONE;
            }
        };
        server = new WebhookServer(
                new InjectionRoute(reviews, noLimits, new JobOwners(null), settings), settings, "127.0.0.1");
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void start() {
        server.start(new StartupEvent());
        eventually("it is ready").until(() -> server.problem().isEmpty());
    }

    @Test
    void isReadyOnlyAfterAReviewWentThrough() throws IOException {
        held = new CountDownLatch(1);
        server.start(new StartupEvent());
        WebhookReadiness readiness = new WebhookReadiness(server);
        eventually("it asks itself").until(() -> asked);
        assertThat(readiness.call().getStatus()).isEqualTo(HealthCheckResponse.Status.DOWN);

        held.countDown();
        eventually("it is ready")
                .until(() -> readiness.call().getStatus(), seen -> seen == HealthCheckResponse.Status.UP);
        assertThat(new ApiServerMock(port, certificate).review("/inject", "true", HELLO))
                .contains("\"allowed\":true", "\"patch\"");
    }

    @Test
    void whoEndsAnswersOnAndSendsApiServersToOthers() throws IOException {
        start();
        ApiServerMock api = new ApiServerMock(port, certificate);
        assertThat(api.keepsConnection()).isTrue();
        server.beginToStop(new ShutdownEvent());
        assertThat(api.keepsConnection()).isFalse();
        assertThat(api.review("/inject", "true", HELLO)).contains("\"patch\"");
    }

    @Test
    @Slow
    void twoHundredPodsAtOnceAllGetTheirSidecar() throws Exception {
        start();
        ApiServerMock api = new ApiServerMock(port, certificate);
        ExecutorService threads = Executors.newFixedThreadPool(200);
        try {
            List<Future<String>> answers = new ArrayList<>();
            for (int pod = 0; pod < 200; pod++) {
                answers.add(threads.submit(() -> api.review("/inject", "true", HELLO)));
            }
            for (Future<String> answer : answers) {
                assertThat(answer.get()).contains("\"patch\"");
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void aNewCertificateIsTakenUpAndABrokenOneIsNot() throws IOException {
        start();
        ServerCertificate next = WebhookFiles.newCertificate();
        files.write(next, certificate);
        eventually("it notices").until(() -> server.hasTrouble());
        assertThat(server.problem()).as("it still answers").isEmpty();
        assertThat(new ApiServerMock(port, certificate).review("/inject", "true", HELLO))
                .contains("\"patch\"");

        files.write(next, next);
        eventually("it serves with the new one")
                .ignoreExceptions()
                .until(
                        () -> new ApiServerMock(port, next).review("/inject", "true", HELLO),
                        seen -> seen.contains("\"patch\""));
    }

    @Test
    void isNotReadyWithoutACertificateAndSaysWhy() throws IOException {
        Files.delete(files.folder().resolve("tls.crt"));
        server.start(new StartupEvent());
        WebhookReadiness readiness = new WebhookReadiness(server);
        eventually("it has looked").untilAsserted(() -> assertThat(
                        readiness.call().getData().orElseThrow().get("problem").toString())
                .contains("tls.crt"));
        assertThat(readiness.call().getStatus()).isEqualTo(HealthCheckResponse.Status.DOWN);

        files.write(certificate, certificate);
        eventually("it comes").until(() -> readiness.call().getStatus(), seen -> seen == HealthCheckResponse.Status.UP);
    }

    @Test
    void onlyWhatIsRequiredIsDeniedAndOnlyWhereItIsAsked() throws IOException {
        start();
        ApiServerMock api = new ApiServerMock(port, certificate);
        String nameless = HELLO.replace("\"name\": \"http\", ", "");

        assertThat(api.review("/required/any-words", "required", HELLO)).contains("\"allowed\":true", "\"patch\"");
        assertThat(api.review("/required/any-words", "required", nameless))
                .contains("\"allowed\":false", "no container has a named port", "redtier.io/inject: required");
        assertThat(api.review("/required/any-words", "required", "{\"containers\": 5}"))
                .contains("\"allowed\":false");
        assertThat(api.review("/inject", "required", nameless)).contains("\"allowed\":true", "\"warnings\"");
        assertThat(api.review("/inject", "true", nameless)).contains("\"allowed\":true", "\"warnings\"");
    }

    @Test
    @NeedsLinux
    void unfinishedBodiesAreBoundedAndMakeRoomForAnotherCaller() throws Exception {
        start();
        ApiServerMock api = new ApiServerMock(port, certificate);
        List<Socket> stalled = new ArrayList<>();
        List<String> replies = new CopyOnWriteArrayList<>();
        try {
            for (int i = 0; i < 9; i++) {
                stalled.add(api.sendFrom("127.0.0.9", "POST /inject HTTP/1.1\r\n"));
            }
            for (Socket socket : stalled) {
                socket.getOutputStream()
                        .write("Host: x\r\nContent-Length: 2097152\r\n\r\n{".getBytes(StandardCharsets.UTF_8));
                new Thread(() -> replies.add(status(socket))).start();
            }
            eventually().until(() -> !replies.isEmpty());
            assertThat(replies).startsWith("HTTP/1.1 429");

            assertThat(api.review("/inject", "true", HELLO)).contains("\"patch\"");
            eventually("a connection is closed").until(() -> replies.contains(""));
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }

    private static String status(Socket socket) {
        try {
            return new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return e.toString();
        }
    }

    @Test
    void aPodThatIsTooCostlyToPatchIsRejected() throws IOException {
        start();
        ApiServerMock api = new ApiServerMock(port, certificate);
        String longest = "[" + "{},".repeat(1999) + "{}]";

        assertThat(api.review("/inject", "true", HELLO.replace("\"ports", "\"env\": " + longest + ", \"ports")))
                .contains("\"patch\"");
        for (String spec : List.of(
                "{\"volumes\": [{}," + longest.substring(1) + "}",
                "{\"other\": [" + (longest + ",").repeat(15) + "1]}",
                "{\"redtier.io/trusted-proxies\": \"" + "x,".repeat(20_000) + "\"}",
                "{\"overhead\": {\"cpu\": \"1e999\"}}")) {
            assertThatThrownBy(() -> api.review("/inject", "true", spec)).hasMessageContaining("code: 413");
        }
    }
}
