package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.redtier.runtime.NewJob;
import io.redtier.runtime.Queue;
import io.redtier.runtime.Workers;
import io.redtier.sidecar.ApiWorld.Lines;
import io.redtier.sidecar.JobApp.Answer;
import io.redtier.sidecar.api.ApiLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class JobDeliveryIT {
    private static final String POLICIES = """
            queues.mails.workers=3
            queues.mails.max-attempts=2
            queues.mails.backoff.initial=10ms
            queues.once.max-attempts=1
            queues.slow.max-attempts=1
            queues.slow.timeout=1s
            queues.long.visibility-timeout=2s
            queues.java.workers=1
            """;

    private JobApp app;
    private ApiWorld world;

    record Mail(String to) {}

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        app = new JobApp();
        world = new ApiWorld(
                directory,
                POLICIES,
                ApiLimits.DEFAULT,
                Map.of(
                        "REDTIER_APP_PORT", Integer.toString(app.port),
                        "REDTIER_JOB_QUEUES", "mails,once,slow,long",
                        "REDTIER_JOB_PATH_PREFIX", "/shop"));
    }

    @AfterEach
    void stop() {
        app.close();
        world.close();
    }

    @Test
    void jobsAndResultsCrossLanguages() throws Exception {
        app.behavior = job -> new Answer(200, job.getString("id").equals("broken") ? "{" : "{\n\"sent\": true}");
        app.listen();
        Queue<Mail> java = world.java.queue("java", Mail.class);
        try (Lines fromApp = world.stream("GET", "queues/mails/events");
                Lines fromJava = world.stream("GET", "queues/java/events");
                Workers workers =
                        java.work(job -> job.result(new Mail(job.payload().to() + "!")))) {
            fromApp.next("type", "subscribed");
            fromJava.next("type", "subscribed");

            world.java.queue("mails", Mail.class).add(NewJob.of(new Mail("ann")).withId("a \"ä\""));
            assertThat(world.call("POST", "queues/java/jobs?id=b", "{\"to\":\"bob\"}")
                            .status())
                    .isEqualTo(201);
            assertThat(world.call("POST", "queues/java/jobs?id=b", "{\"to\":\"eve\"}")
                            .get("added"))
                    .isEqualTo("false");

            assertThat(fromApp.next("type", "completed").getJsonObject("result").encode())
                    .isEqualTo("{\"sent\":true}");
            assertThat(fromJava.next("type", "completed")
                            .getJsonObject("result")
                            .getString("to"))
                    .isEqualTo("bob!");
            world.call("POST", "queues/mails/jobs?id=broken", "1");
            assertThat(fromApp.next("type", "completed").fieldNames()).doesNotContain("result");
        }
        assertThat(app.received.get(0).encode())
                .isEqualTo("{\"queue\":\"mails\",\"id\":\"a \\\"ä\\\"\",\"attempt\":1,\"payload\":{\"to\":\"ann\"}}");
        assertThat(app.requests).containsOnly("/shop/_redtier/jobs/mails Bearer " + ApiWorld.TOKEN);
        world.call("POST", "queues/mails/jobs?id=later&delay=1h", "[1]");
        assertThat(world.call("GET", "queues/mails/jobs/later").body()).contains("\"delayed\"", "\"payload\":[1]");
    }

    @Test
    void failuresAreRetriedAndBecomeDeadLetters() throws Exception {
        app.behavior = job -> new Answer(job.getInteger("payload"), "\"no mailbox\"");
        app.listen();
        add("mails", "500", "500");
        awaitState("mails", "500", "dead");
        add("mails", "503", "503");
        awaitState("mails", "503", "dead");
        add("once", "crash", Integer.toString(JobApp.CRASH));
        awaitState("once", "crash", "dead");

        assertThat(app.received).extracting(job -> job.getInteger("attempt")).containsExactly(1, 2, 1, 2, 1);
        assertThat(world.call("GET", "queues/mails/dead?skip=1").body())
                .contains("with 500", "no mailbox")
                .doesNotContain("with 503");
        app.behavior = job -> new Answer(204, "");
        assertThat(world.call("POST", "queues/mails/dead/500/requeue").status()).isEqualTo(204);
        assertThat(world.call("DELETE", "queues/mails/dead/503").status()).isEqualTo(204);
        assertThat(world.call("DELETE", "queues/mails/dead/503").problem()).isEqualTo("404 job-not-found");
        awaitState("mails", "500", "completed");
    }

    @Test
    void thePolicyBoundsTheConcurrencyAndASilentJobFails() throws Exception {
        CountDownLatch finish = new CountDownLatch(1);
        app.behavior = job -> {
            finish.await();
            return new Answer(204, "");
        };
        app.listen();
        add("slow", "silent", "1");
        awaitState("slow", "silent", "dead");
        patiently().until(() -> app.received.size(), size -> size == 1);
        IntStream.range(0, 5).forEach(i -> add("mails", "m" + i, "1"));
        patiently().until(() -> app.received.size(), size -> size == 4);
        String running = app.received.get(1).getString("id");

        assertThat(world.call("POST", "queues/mails/jobs/" + running + "/progress?percent=40")
                        .status())
                .isEqualTo(204);

        assertThat(world.call("POST", "queues/slow/jobs/silent/progress").problem())
                .isEqualTo("409 job-lost");
        assertThat(world.call("GET", "queues/mails/jobs/" + running).get("progress"))
                .isEqualTo("40");
        assertThat(world.call("GET", "queues/mails").json().getMap())
                .containsEntry("running", 3)
                .containsEntry("waiting", 2);
    }

    @Test
    void aJobThatOutlastsVisibilityTimeoutIsDeliveredOnce() throws IOException {
        app.behavior = job -> {
            TimeUnit.SECONDS.sleep(4);
            return new Answer(204, "");
        };
        app.listen();

        add("long", "report", "1");

        awaitState("long", "report", "completed");
        assertThat(app.received).extracting(job -> job.getInteger("attempt")).containsExactly(1);
    }

    @Test
    void aDeliveryHoldsNoThread() throws Exception {
        CountDownLatch finish = new CountDownLatch(1);
        app.behavior = job -> {
            finish.await();
            return new Answer(204, "");
        };
        app.listen();
        Set<Thread> before = Thread.getAllStackTraces().keySet();

        IntStream.range(0, 3).forEach(i -> add("mails", "m" + i, "1"));
        patiently().until(() -> app.received.size(), size -> size == 3);

        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> !before.contains(thread))
                .extracting(Thread::getName)
                .noneMatch(name -> name.startsWith("redtier-queue-mails-") || name.equals("redtier-delivery"));
        finish.countDown();
        awaitState("mails", "m2", "completed");
    }

    @Test
    void anAppThatStartsOrRestartsCostsNoAttempt() throws Exception {
        add("once", "early", "1");
        app.behavior = job -> new Answer(app.received.size() == 1 ? 503 : 204, "");
        app.listen();
        awaitState("once", "early", "completed");
        assertThat(app.received).extracting(job -> job.getInteger("attempt")).containsExactly(1, 1);

        app.stopListening();
        add("once", "between", "1");
        patiently().during(Duration.ofSeconds(1)).atMost(Duration.ofSeconds(10)).until(() -> world.call(
                        "GET", "queues/once/jobs/between")
                .get("state")
                .equals("waiting"));
        app.listen();

        awaitState("once", "between", "completed");
        assertThat(world.call("GET", "queues/once/jobs/between").get("attempts"))
                .isEqualTo("1");
    }

    @Test
    void anAppThatStopsCostsNoAttemptAndGetsNoMoreJobs() throws Exception {
        app.behavior = job -> {
            new CountDownLatch(1).await();
            return null;
        };
        app.listen();
        add("once", "running", "1");
        patiently().until(() -> app.received.size(), size -> size == 1);

        assertThat(world.management("/health/quiet?longest=0s&exit=true")).contains("false");
        add("once", "late", "1");
        app.stopListening();

        awaitState("once", "running", "waiting");
        patiently().until(world.sidecar.localApi()::isIdle);
        assertThat(world.call("GET", "queues/once/jobs/running").get("attempts"))
                .isEqualTo("0");
        assertThat(world.call("GET", "queues/once/jobs/late").get("attempts")).isEqualTo("0");
        assertThat(app.received).hasSize(1);
    }

    @Test
    void thePreStopHookWaitsLongerForJobsThanForRequests() throws Exception {
        CountDownLatch finish = new CountDownLatch(1);
        app.behavior = job -> {
            finish.await();
            return new Answer(204, "");
        };
        app.listen();
        add("once", "long", "1");
        patiently().until(() -> app.received.size(), size -> size == 1);
        assertThat(world.management("/health/quiet?longest=0s&jobs=100ms")).contains("false");

        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(finish::countDown);
        world.management("/health/quiet?longest=0s&jobs=3595s");

        assertThat(finish.getCount()).as("the hook returns after the job").isZero();
        awaitState("once", "long", "completed");
    }

    @Test
    void jobsReachTheAppOnEitherLoopbackAddress() throws IOException {
        InetAddress ipv6 = InetAddress.getByName("::1");
        assumeTrue(NetworkInterface.getByInetAddress(ipv6) != null, "no IPv6 loopback address");
        app.listen(ipv6);
        add("mails", "first", "1");
        awaitState("mails", "first", "completed");

        app.stopListening();
        app.listen();
        add("mails", "second", "1");
        awaitState("mails", "second", "completed");
    }

    @Test
    void theProxyNeverForwardsTheDeliveryPath() throws IOException {
        app.listen();
        for (String path : List.of("/shop/_redtier/jobs/mails", "//shop/x/../%5FRedtier;a/jobs/mails", "/other")) {
            try (Socket socket =
                    ApiWorld.send(world.sidecar.port(), "GET " + path + " HTTP/1.1\r\nHost: shop\r\n\r\n")) {
                assertThat(ApiWorld.status(socket)).isEqualTo(path.equals("/other") ? 204 : 404);
            }
        }
        assertThat(app.requests).containsExactly("/other null");
    }

    private void add(String queue, String id, String payload) {
        assertThat(world.call("POST", "queues/" + queue + "/jobs?id=" + id, payload)
                        .status())
                .isEqualTo(201);
    }

    private void awaitState(String queue, String id, String state) {
        patiently().untilAsserted(() -> assertThat(
                        world.call("GET", "queues/" + queue + "/jobs/" + id).body())
                .contains("\"state\":\"" + state + '"'));
    }
}
