package io.redtier.runtime.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Time;
import io.redtier.runtime.redis.ScheduledCalls;
import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OrphanedLockOwnersTest {
    private static final LockKey LOCK = new LockKey(null, "catalog:", "catalog:lock:payment:{7}", "floor", "channel");
    private static final String OWNER = "2:somebody";
    private static final Object SILENCE = new RedisUnavailableException("shop/shop", "no reply in time", null);

    private final OrphanedLockOwners orphans =
            new OrphanedLockOwners(new ScheduledCalls(Time.system(), new ScheduledThreadPoolExecutor(0) {
                @Override
                public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
                    return null; // The test asks by itself.
                }
            }));

    private final OrphanedLockOwners.DelayedRelease releaseEventually = orphans.new DelayedRelease(LOCK, OWNER);

    /** Until it has been said for so long, or is said no more. */
    private Duration send(Object reply, Duration most) {
        long passed = 0;
        while (passed < most.toNanos()) {
            long pause = releaseEventually.onReply(reply);
            if (pause < 0) {
                break;
            }
            passed += pause;
        }
        return Duration.ofNanos(passed);
    }

    @Test
    void aRedisThatWasSilentForMinutesStillGetsTheRelease() {
        orphans.add(LOCK, OWNER);
        assertThat(send(SILENCE, Duration.ofMinutes(8))).isGreaterThanOrEqualTo(Duration.ofMinutes(8));
        assertThat(orphans.of(LOCK)).containsExactly(OWNER);
        assertThat(send(1L, Duration.ofMinutes(1))).isBetween(Duration.ofSeconds(2), Duration.ofSeconds(30));
        assertThat(orphans.of(LOCK)).isEmpty();
    }

    @Test
    void aRedisThatIsGoneForGoodKeepsNoOwners() {
        orphans.add(LOCK, OWNER);
        assertThat(send(SILENCE, Duration.ofHours(1))).isLessThan(Duration.ofMinutes(15));
        assertThat(orphans.of(LOCK)).isEmpty();
    }
}
