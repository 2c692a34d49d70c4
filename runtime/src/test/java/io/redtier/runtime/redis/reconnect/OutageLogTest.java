package io.redtier.runtime.redis.reconnect;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.CapturedLog;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisConnectionException;

class OutageLogTest {
    private final CapturedLog captured = new CapturedLog();
    private long seconds;
    private final OutageLog log = new OutageLog("sessions", () -> TimeUnit.SECONDS.toNanos(seconds));

    @AfterEach
    void stop() {
        captured.close();
    }

    private void eachSecondUntil(long end, Runnable event) {
        for (; seconds < end; seconds++) {
            event.run();
        }
    }

    private List<String> messages() {
        return captured.lines().stream()
                .filter(line -> line.contains("OutageLog - ") && line.contains("sessions"))
                .map(line -> line.substring(line.indexOf(" - ") + 3))
                .toList();
    }

    @Test
    void logsTheStartAReminderEachMinuteAndTheRecovery() {
        eachSecondUntil(90, () -> log.failed("refused"));
        log.recovered();
        log.reconnected();
        log.recovered();

        assertThat(messages())
                .containsExactly(
                        "sessions is unavailable, retrying: refused",
                        "sessions is still unavailable after 60 s, retrying: refused",
                        "sessions is available again after 90 s");
    }

    @Test
    void logsThreeOutagesPerMinuteOfAServerThatFailsAndRecoversInTurns() {
        eachSecondUntil(60, () -> {
            log.failed("refused");
            log.recovered();
        });

        assertThat(messages()).hasSize(6).last().asString().contains("available again");
    }

    @Test
    void anOutageThatIsReportedLateCountsFromItsFirstFailure() {
        log.failed("refused");
        log.recovered();
        seconds = 12;
        eachSecondUntil(25, () -> log.failed("timeout"));
        log.recovered();

        assertThat(messages()).last().isEqualTo("sessions is available again after 13 s");
    }

    @Test
    void logsThreeReconnectsPerMinute() {
        eachSecondUntil(60, log::reconnected);

        assertThat(messages()).hasSize(3).containsOnly("reconnected to sessions");
    }

    @Test
    void logsEachPartOnceWithItsInnermostCause() {
        log.failed("refused");
        Exception failure = new JedisConnectionException("no socket", new UnknownHostException("sentinels"));
        eachSecondUntil(2, () -> log.part("a sentinel").failed(failure));

        assertThat(messages())
                .containsExactly(
                        "sessions is unavailable, retrying: refused",
                        "a sentinel of sessions is unavailable, retrying: UnknownHostException: sentinels");
    }
}
