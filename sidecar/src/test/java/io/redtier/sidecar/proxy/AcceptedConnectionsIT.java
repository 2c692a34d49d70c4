package io.redtier.sidecar.proxy;

import static io.redtier.testredis.Waits.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.sidecar.memory.MemoryBudget;
import io.redtier.sidecar.memory.MemoryBudget.Priority;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Connections arrive while the event loop gets no CPU. The scenario cpu-quota does this with a real quota. */
class AcceptedConnectionsIT {
    private static final int CONNECTIONS = 140;

    private final Vertx vertx = Vertx.vertx();
    private final MemoryBudget memory = new MemoryBudget(32 << 20);
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final CompletableFuture<Void> cpu = new CompletableFuture<>();
    private final List<String> served = new CopyOnWriteArrayList<>();
    private final List<Socket> clients = new ArrayList<>();
    private HttpServer server;

    @BeforeEach
    void fallBehind() throws IOException {
        server = vertx.createHttpServer().requestHandler(request -> {
            served.add(request.path());
            cpu.join();
            request.response().end();
        });
        server.listen(0, "127.0.0.1").toCompletionStage().toCompletableFuture().join();
        new LoadShedding(new LoadLimits(1000, 1000, 1000, 1000), memory, () -> 0, meters).guard(server);
        // The handler takes effect in the thread that accepts connections.
        CompletableFuture.runAsync(() -> {}, ((VertxInternal) vertx).acceptorEventLoopGroup())
                .join();
        send("/first");
        eventually().until(() -> !served.isEmpty());
        while (clients.size() < CONNECTIONS - 1) {
            send("/old");
        }
        eventually().during(Duration.ofMillis(1100)).until(this::allAreAccepted);
    }

    @AfterEach
    void stop() throws IOException {
        cpu.complete(null);
        closeClients();
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void aNewClientOvertakesTheBacklogAndAllAreServed() throws IOException {
        send("/new");
        eventually().until(this::allAreAccepted);

        cpu.complete(null);

        eventually().until(served::size, size -> size == CONNECTIONS);
        assertThat(served.indexOf("/new")).isBetween(1, 50);
        assertThat(shed()).isZero();
    }

    @Test
    void newClientsReplaceTheOldestInAFullBudget() throws IOException {
        long others = memory.free(Priority.CONNECTION);
        memory.reserve(others);
        for (int i = 0; i < 10; i++) {
            send("/new");
        }
        eventually().until(this::shed, count -> count >= 10);

        cpu.complete(null);

        eventually().until(() -> served.size() + shed() == clients.size());
        assertThat(served).filteredOn("/new"::equals).hasSize(10);
        closeClients();
        eventually().until(memory::used, used -> used == others);
    }

    private boolean allAreAccepted() {
        return memory.used() == (long) clients.size() * ConnectionMemory.BYTES;
    }

    private double shed() {
        return meters.get("redtier.sidecar.shed").counters().stream()
                .mapToDouble(Counter::count)
                .sum();
    }

    private void send(String path) throws IOException {
        Socket client = new Socket(InetAddress.getLoopbackAddress(), server.actualPort());
        clients.add(client);
        client.getOutputStream().write(("GET " + path + " HTTP/1.1\r\nHost: app\r\n\r\n").getBytes(US_ASCII));
    }

    private void closeClients() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
    }
}
