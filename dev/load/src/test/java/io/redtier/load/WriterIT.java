package io.redtier.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.testredis.RedisServers;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;

/** Who looks for lost writes must find them. */
class WriterIT {

    private static final String LOOPBACK = "127.0.0.1";

    private final RedisServers servers = new RedisServers();
    private Target target;

    @BeforeEach
    void start() {
        int port = servers.primary().port();
        target = new Target(Target.Way.SERVICE, LOOPBACK, port, "", "", "");
    }

    @AfterEach
    void stop() throws IOException {
        servers.close();
    }

    @Test
    void everyWriteThatIsGoneIsFoundAndNoOther() {
        Writer writer = new Writer(target, "w-", false);
        writer.writeUntil(() -> writer.count() >= 20);
        writer.writeUntil(() -> writer.count() >= 50);
        assertThat(writer.readBack().lost()).isEmpty();
        try (Jedis jedis = new Jedis(LOOPBACK, target.port(), (int) Waits.LIMIT.toMillis())) {
            jedis.del("w-7");
            jedis.set("w-49", "other");
        }

        Tally tally = writer.readBack();
        assertThat(tally.acknowledged()).isEqualTo(50);
        assertThat(tally.lost()).containsExactly("w-7", "w-49");
        assertThat(tally.confirmed()).isZero();
    }

    @Test
    void aWriteIsAnErrorWhenItsRetriesEnd() {
        try (Jedis jedis = new Jedis(LOOPBACK, target.port(), (int) Waits.LIMIT.toMillis())) {
            jedis.configSet("min-replicas-to-write", "1");
        }
        Retry retry = (failure, attempts, elapsed) -> attempts < 3 ? Optional.of(Duration.ZERO) : Optional.empty();
        Writer writer = Writer.through(() -> RedisClient.create(LOOPBACK, target.port()), "w-", false, retry);

        writer.writeUntil(() -> !writer.errors().isEmpty());

        assertThat(writer.errors()).singleElement().asString().contains("w-0", "NOREPLICAS");
        assertThat(writer.readBack())
                .extracting(Tally::acknowledged, Tally::failures, Tally::errors)
                .containsExactly(0, 3, 1);
    }

    @Test
    void withoutAReplicaNothingIsConfirmed() {
        Writer writer = new Writer(target, "w-", true);
        writer.writeUntil(() -> writer.count() >= 1);
        assertThat(writer.readBack().confirmed()).isZero();
    }
}
