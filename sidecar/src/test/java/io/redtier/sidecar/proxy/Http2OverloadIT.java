package io.redtier.sidecar.proxy;

import static io.redtier.testredis.Waits.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.channel.EventLoop;
import io.redtier.sidecar.RawHttp2Client;
import io.redtier.sidecar.memory.MemoryBudget;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** HTTP/2 clients meet an event loop whose passes are slow. The scenario cpu-quota does this with a real quota. */
class Http2OverloadIT {

    private static final int UPLOAD = 1;

    private final VertxInternal vertx = (VertxInternal) Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final MemoryBudget memory = new MemoryBudget(32 << 20);
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final List<RawHttp2Client> clients = new ArrayList<>();
    private final List<HttpServerRequest> started = new CopyOnWriteArrayList<>();
    private final AtomicInteger finished = new AtomicInteger();
    private volatile boolean slow = true;
    private volatile boolean full;
    private HttpServer server;

    @BeforeEach
    void startTwoUploadsAndSlowDown() throws IOException {
        LoadShedding shedding =
                new LoadShedding(new LoadLimits(1000, 1000, 1000, 1000), memory, () -> full ? 1000 : 0, meters);
        HttpServerOptions options = new HttpServerOptions();
        // The clients ignore this setting.
        options.getInitialSettings().setMaxConcurrentStreams(10_000);
        server = vertx.createHttpServer(LoadShedding.limitHttp2(options))
                .connectionHandler(shedding::accept)
                .requestHandler(shedding.admitting(request -> {
                    started.add(request);
                    request.body().onSuccess(body -> {
                        finished.incrementAndGet();
                        request.response().end();
                    });
                }));
        server.listen(0, "127.0.0.1").toCompletionStage().toCompletableFuture().join();
        shedding.guard(server);
        CompletableFuture.runAsync(() -> {}, vertx.acceptorEventLoopGroup()).join();
        connect().flush();
        connect().flush();
        eventually().until(started::size, size -> size == 2);
        slowDown(vertx.eventLoopGroup().next());
    }

    @AfterEach
    void allMemoryIsReleased() throws IOException {
        slow = false;
        try {
            for (RawHttp2Client client : clients) {
                client.close();
            }
            eventually().until(memory::used, used -> used == 0);
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    @Test
    void clientsThatCancelATenthOfTheirRequestsAreAllServed() throws IOException {
        connectAndSend(4);
        eventually().until(() -> {
            for (RawHttp2Client client : clients) {
                for (int i = 0; i < 9; i++) {
                    client.finish(client.start());
                }
                client.abandon(1);
                client.flush();
            }
            return clients.stream().allMatch(client -> client.answered.size() >= 200);
        });

        assertThat(clients).noneMatch(RawHttp2Client::mustLeave);
        assertThat(shed()).isZero();
    }

    @Test
    void aConnectionThatMustLeaveFinishesItsUpload() throws IOException {
        RawHttp2Client leaving = overload();
        slow = false;
        assertThat(shed()).isPositive();
        assertThat(memory.used()).as("it does not count as a waiting upload").isLessThan(192 << 10);

        int late = leaving.start();
        leaving.enlargeWindow(late);
        leaving.finish(late);
        leaving.abandon(5);
        leaving.finish(UPLOAD);
        leaving.flush();

        eventually().until(() -> leaving.answered.contains(UPLOAD) || leaving.closed.isDone());
        assertThat(leaving.answered).containsExactlyInAnyOrder(UPLOAD, late);
        assertThat(leaving.goAways).as("no request is refused").containsExactly(Integer.MAX_VALUE);
    }

    @Test
    void unreadRequestsAreRefusedWhenTheLastStreamEnds() throws IOException {
        RawHttp2Client leaving = overload();
        slow = false;
        int late = leaving.finish(leaving.start());
        leaving.flush();

        started.stream().limit(2).forEach(upload -> upload.response().reset());

        eventually().until(() -> leaving.goAways.size(), size -> size == 2);
        assertThat(leaving.goAways.get(1)).isBetween(UPLOAD, late - 1);
        leaving.finish(leaving.start());
        leaving.flush();
        eventually().during(Duration.ofMillis(3500)).until(finished::get, count -> count == 0);
        assertServesAProbe();
        assertThat(finished).as("only the probe").hasValue(1);
    }

    @Test
    void fewNewConnectionsAreAdmittedUntilTheOverloadEnds() throws IOException {
        overload();

        List<RawHttp2Client> during = connectAndSend(10);
        assertServesAProbe();
        eventually().until(() -> during.stream().allMatch(client -> isServed(client) || client.closed.isDone()));
        long served = during.stream().filter(Http2OverloadIT::isServed).count();
        assertThat(served).isBetween(1L, 5L);
        assertThat(finished.get()).as("with the probe").isEqualTo(served + 1);

        slow = false;
        List<RawHttp2Client> after = connectAndSend(10);
        eventually().until(() -> after.stream().allMatch(Http2OverloadIT::isServed));
    }

    @Test
    void rejectedRequestsStartTheShedding() {
        full = true;
        eventually().until(() -> {
            for (RawHttp2Client client : clients) {
                for (int i = 0; i < 5; i++) {
                    client.finish(client.start());
                }
                client.flush();
            }
            return clients.stream().anyMatch(RawHttp2Client::mustLeave);
        });

        assertThat(shed()).isPositive();
    }

    @Test
    void rejectionsOnAnUpgradedConnectionShedNoOtherConnection() throws Exception {
        HttpClient upgraded = HttpClient.newHttpClient();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.actualPort()))
                .build();
        assertThat(upgraded.send(request, BodyHandlers.discarding()).version()).isEqualTo(HttpClient.Version.HTTP_2);
        full = true;
        for (int round = 0; round < 8; round++) {
            for (RawHttp2Client client : clients) {
                client.enlargeWindow(UPLOAD);
                client.flush();
            }
            var responses = Stream.generate(() -> upgraded.sendAsync(request, BodyHandlers.discarding()))
                    .limit(40)
                    .toList();
            assertThat(responses).allMatch(response -> response.join().statusCode() == 503);
        }
        started.get(2).connection().close();

        assertThat(shed()).isZero();
    }

    /** Cancels requests until a client gets a GOAWAY, and returns that client. */
    private RawHttp2Client overload() {
        eventually().until(() -> {
            for (RawHttp2Client client : clients) {
                client.abandon(5);
                client.flush();
            }
            return clients.stream().anyMatch(RawHttp2Client::mustLeave);
        });
        return clients.stream().filter(RawHttp2Client::mustLeave).findFirst().orElseThrow();
    }

    private void assertServesAProbe() throws IOException {
        try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), server.actualPort())) {
            probe.setSoTimeout(30_000);
            probe.getOutputStream().write("GET /health HTTP/1.1\r\nHost: app\r\n\r\n".getBytes(US_ASCII));
            assertThat(probe.getInputStream().readNBytes(12)).asString(US_ASCII).isEqualTo("HTTP/1.1 200");
        }
    }

    private void slowDown(EventLoop loop) {
        Runnable pass = () -> {
            if (slow) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(600));
                slowDown(loop);
            }
        };
        var unused = loop.schedule(pass, 0, TimeUnit.NANOSECONDS);
    }

    private List<RawHttp2Client> connectAndSend(int count) throws IOException {
        List<RawHttp2Client> added = new ArrayList<>();
        while (added.size() < count) {
            RawHttp2Client client = connect();
            client.finish(UPLOAD);
            client.flush();
            added.add(client);
        }
        return added;
    }

    private RawHttp2Client connect() throws IOException {
        RawHttp2Client client = new RawHttp2Client(server.actualPort());
        clients.add(client);
        client.start();
        return client;
    }

    private static boolean isServed(RawHttp2Client client) {
        return client.answered.contains(UPLOAD);
    }

    private double shed() {
        return meters.get("redtier.sidecar.shed").tag("limit", "cpu").counter().count();
    }
}
