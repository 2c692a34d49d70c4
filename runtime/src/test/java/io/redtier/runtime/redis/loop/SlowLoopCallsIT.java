package io.redtier.runtime.redis.loop;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.Documents;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.SlowLink;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** The calls of an event loop across a link with a long round trip or little bandwidth. */
@SuppressWarnings("NullAway.Init") // JUnit and connect() set the fields.
class SlowLoopCallsIT {
    private static final int LARGE = 500_000;

    private final RedisServers servers = new RedisServers();
    private final ManualEventLoop loop = new ManualEventLoop();
    private final LoopCalls calls = new LoopCalls(loop);
    private final List<Object> outcomes = new ArrayList<>();
    private SlowLink link;
    private RedisConnection redis;

    @TempDir
    Path binding;

    private void connect(int roundTripMillis, int timeoutMillis) {
        RedisServers.Server server = servers.primary();
        try (Jedis admin = server.connect()) {
            admin.set("key", "x".repeat(LARGE));
        }
        link = new SlowLink(server.port(), Duration.ofMillis(roundTripMillis));
        redis = new RedisConnection(
                "shop",
                Documents.standalone(link.address()),
                new ConnectionSettings(binding, Duration.ofMillis(timeoutMillis), 4, true),
                new SimpleMeterRegistry());
        runUntil(() -> read(1));
        runUntil(() -> read(LARGE));
        runUntil(() -> outcomes.size() == 2);
        outcomes.clear();
    }

    @AfterEach
    void stop() throws IOException {
        calls.close();
        redis.close();
        link.close();
        servers.close();
    }

    @Test
    void aSmallReadPassesALargeReplyThatOutlastsTheTimeout() {
        connect(0, 500);
        link.limitReplies(LARGE);

        assertThat(read(LARGE) && read(1)).isTrue();
        runUntil(() -> outcomes.size() == 2);

        assertThat(outcomes).containsExactly(1, LARGE);
    }

    @Test
    void aTricklingReplyHasAnUpperBound() {
        connect(0, 200);
        link.limitReplies(LARGE / 20);

        assertThat(read(LARGE)).isTrue();
        runUntil(() -> !outcomes.isEmpty());

        assertThat(outcomes).singleElement().isInstanceOf(RedisUnavailableException.class);
    }

    @Test
    void aCallIsSentWithoutWaitingForEarlierReplies() {
        connect(10, 60_000);
        for (int i = 0; i < 20; i++) {
            read(1);
            runUntil(() -> outcomes.remove(Integer.valueOf(1)));
        }
        long before = link.transferred();
        IntStream.range(0, 10).forEach(i -> read(1));
        loop.runTasks();

        read(30_000);

        // The event loop does not poll, so the first round trip stays in flight.
        await().atMost(Duration.ofSeconds(10)).pollInSameThread().until(() -> {
            loop.runTasks();
            return link.transferred() > before + 30_000;
        });
    }

    private boolean read(int length) {
        return calls.readStart(
                redis, "key", length, reply -> outcomes.add(reply instanceof byte[] bytes ? bytes.length : reply));
    }

    private void runUntil(BooleanSupplier condition) {
        eventually().pollInSameThread().pollInterval(Duration.ofMillis(2)).until(() -> {
            loop.poll();
            loop.runTasks();
            return condition.getAsBoolean();
        });
    }
}
