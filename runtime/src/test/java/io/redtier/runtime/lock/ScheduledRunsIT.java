package io.redtier.runtime.lock;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.ReplyLoss;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;

/** Ticks that are due while Redis accepts no writes. */
@Timeout(300)
class ScheduledRunsIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final Tick HOURLY = Tick.ofCron("report", Instant.EPOCH, Instant.ofEpochSecond(3600));

    @Test
    void oneInstanceRunsATickThatIsDueWhileWritesArePaused() {
        try (Redtier first = start(REDIS.server().address(), Duration.ZERO);
                Redtier second = start(REDIS.server().address(), Duration.ZERO);
                Jedis redis = REDIS.server().connect()) {
            redis.clientPause(2000, ClientPauseMode.WRITE);
            CompletableFuture<Boolean> other = CompletableFuture.supplyAsync(
                    () -> runs(second, HOURLY), Thread.ofPlatform().daemon()::start);

            assertThat(List.of(runs(first, HOURLY), other.join())).containsExactlyInAnyOrder(true, false);
        }
    }

    @Test
    void aClaimWhoseReplyIsLostStaysWithItsInstance() throws Exception {
        try (ReplyLoss proxy = new ReplyLoss(REDIS.server(), ":tick:");
                Redtier redtier = start(proxy.address(), Duration.ZERO)) {
            assertThat(runs(redtier, Tick.ofFixedRate("loads-the-scripts", Duration.ofHours(1))))
                    .isTrue();
            proxy.loseEvery(1);
            CompletableFuture<Boolean> ran = CompletableFuture.supplyAsync(
                    () -> runs(redtier, HOURLY), Thread.ofPlatform().daemon()::start);
            eventually().until(() -> proxy.lost() >= 3 || ran.isDone());
            proxy.loseEvery(Integer.MAX_VALUE);

            assertThat(ran.join()).isTrue();
        }
    }

    @Test
    void aTickIsNotRetriedPastTheNextTick() {
        try (Redtier redtier = start(REDIS.server().address(), Duration.ofMinutes(1));
                Jedis redis = REDIS.server().connect()) {
            redis.clientPause(12_000, ClientPauseMode.WRITE);
            try {
                assertThatThrownBy(() -> runs(redtier, Tick.ofCron("poll", Instant.EPOCH, Instant.ofEpochSecond(1))))
                        .isInstanceOf(RedisUnavailableException.class);
            } finally {
                redis.clientUnpause();
            }
        }
    }

    private static boolean runs(Redtier redtier, Tick tick) {
        Optional<ScheduledRuns.Run> run = redtier.internals().scheduledRuns().begin("report", "-", tick);
        run.ifPresent(ScheduledRuns.Run::end);
        return run.isPresent();
    }

    private static Redtier start(String address, Duration retryFor) {
        Redtier redtier = Redtier.builder()
                .retryFor(retryFor)
                .declaredPolicies(Map.of("redtier.redis.address", address, "redtier.locks.report.lease", "1m"))
                .build();
        Instances.awaitConnected(redtier);
        return redtier;
    }
}
