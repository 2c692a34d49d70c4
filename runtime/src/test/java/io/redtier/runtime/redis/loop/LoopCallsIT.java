package io.redtier.runtime.redis.loop;

import static io.redtier.testredis.Waits.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.Documents;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;

/** The order, the deadlines and the end of the calls of an event loop. */
class LoopCallsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final RedisServers servers = new RedisServers();
    private final RedisServers.Server server = servers.primary();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ManualEventLoop loop = new ManualEventLoop();
    private final LoopCalls calls = new LoopCalls(loop);
    private final List<Object> outcomes = new ArrayList<>();
    private RedisConnection redis;

    @BeforeEach
    void connect(@TempDir Path binding) {
        redis = new RedisConnection(
                "shop",
                Documents.standalone(server.address()),
                new ConnectionSettings(binding, TIMEOUT, 4, true),
                meters);
        runUntil(() -> read("absent"));
        runUntil(() -> !outcomes.isEmpty());
        outcomes.clear();
    }

    @AfterEach
    void stop() throws IOException {
        calls.close();
        redis.close();
        servers.close();
    }

    @Test
    void eachOfManyPipelinedCallsGetsItsOwnReply() {
        List<String> values =
                IntStream.range(0, 1000).mapToObj(i -> i + "x".repeat(i)).toList();
        try (Jedis admin = server.connect()) {
            admin.mset(IntStream.range(0, 2000)
                    .mapToObj(i -> i % 2 == 0 ? "key" + i / 2 : values.get(i / 2))
                    .toArray(String[]::new));
        }

        IntStream.range(0, 1000).forEach(i -> assertThat(read("key" + i)).isTrue());
        runUntil(() -> outcomes.size() == 1000);

        assertThat(outcomes).isEqualTo(values);
    }

    @Test
    void aPausedEventLoopDoesNotTimeOutAReplyThatHasArrived() {
        assertThat(read("absent")).isTrue();
        loop.runTasks();
        eventually().pollDelay(TIMEOUT.plusMillis(100)).until(() -> true);

        loop.runTasks();
        runUntil(() -> !outcomes.isEmpty());

        assertThat(outcomes).singleElement().isNull();
    }

    @Test
    void aHangingRedisFailsTheSentCallsAndHandsBackTheOthers() {
        server.suspend();
        for (int i = 0; i < 6; i++) {
            assertThat(read("absent")).isTrue();
            loop.runTasks();
        }

        runUntil(() -> outcomes.size() == 6);

        assertThat(outcomes.subList(0, 4)).hasOnlyElementsOfType(RedisUnavailableException.class);
        assertThat(outcomes.subList(4, 6)).containsOnly(LoopCalls.NOT_EXECUTED);
        assertThat(meters.counter("redtier.redis.errors", "cluster", "shop").count())
                .isEqualTo(1);
        assertThat(read("absent")).isFalse();
        runUntil(() -> !redis.isReachable());

        server.resume();
        runUntil(() -> read("absent"));
    }

    @Test
    void readsStayOnTheEventLoopWhileWritesArePaused() {
        try (Jedis admin = server.connect()) {
            admin.set("hit", "value");
            admin.clientPause(TimeUnit.MINUTES.toMillis(5), ClientPauseMode.WRITE);
            for (int i = 1; i <= 2; i++) {
                assertThatThrownBy(() -> redis.call(client -> client.incr("counter"), Repeat.UNSAFE))
                        .isInstanceOf(RedisUnavailableException.class);

                assertThat(read("hit")).isTrue();
                runUntil(() -> !outcomes.isEmpty());
                assertThat(outcomes.remove(0)).isEqualTo("value");
            }
        }
    }

    @Test
    void aRetiredConnectionFinishesItsCallsAndCloses() {
        assertThat(read("absent")).isTrue();
        loop.runTasks();

        redis.retire();

        assertThat(read("absent")).isFalse();
        runUntil(() -> loop.openSockets() == 0);
        assertThat(outcomes).singleElement().isNull();
    }

    private boolean read(String key) {
        return calls.readStart(
                redis,
                key,
                2000,
                reply -> outcomes.add(reply instanceof byte[] text ? new String(text, UTF_8) : reply));
    }

    private void runUntil(Callable<Boolean> condition) {
        eventually().pollInSameThread().pollInterval(Duration.ofMillis(2)).until(() -> {
            loop.poll();
            loop.runTasks();
            return condition.call();
        });
    }
}
