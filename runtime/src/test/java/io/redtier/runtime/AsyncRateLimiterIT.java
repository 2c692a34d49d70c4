package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.document;
import static io.redtier.runtime.testing.Documents.limit;
import static io.redtier.runtime.testing.Documents.standalone;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(120)
class AsyncRateLimiterIT {
    private static final int CALLERS = 10_000;
    private static final Duration DAY = Duration.ofDays(1);
    private static final RequestAttributes REQUEST = RequestAttributes.builder()
            .method("GET")
            .path("/api/v1/products")
            .header("X-User-Id", "ann")
            .build();

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static Redtier redtier(Redtier.Builder builder, Algorithm algorithm, Rate rate) {
        Redtier redtier = builder.document(document(
                        standalone(REDIS.server().address()), Map.of("reads", limit("reads", algorithm, rate))))
                .build();
        Instances.awaitConnected(redtier);
        return redtier;
    }

    private static List<CompletableFuture<Decision>> checkAll(Redtier redtier) {
        List<CompletableFuture<Decision>> all = new ArrayList<>();
        for (int i = 0; i < CALLERS; i++) {
            all.add(redtier.asyncLimiter().check(REQUEST).toCompletableFuture());
        }
        return all;
    }

    @Test
    void allowsExactlyTheLimitAndTakesBackWhatIsRefunded() {
        try (Redtier redtier = redtier(Instances.patient(), Algorithm.FixedWindow, new Rate(3000, DAY, null))) {
            AsyncRateLimiter limiter = redtier.asyncLimiter();
            List<Decision> allowed = checkAll(redtier).stream()
                    .map(CompletableFuture::join)
                    .filter(Decision::allowed)
                    .toList();
            assertThat(allowed).hasSize(3000);
            assertThat(limiter.refund(allowed.get(0)).toCompletableFuture().join())
                    .isTrue();
            assertThat(limiter.check("reads", "ann", 1)
                            .toCompletableFuture()
                            .join()
                            .allowed())
                    .isTrue();
            assertThat(limiter.check(REQUEST).toCompletableFuture().join().allowed())
                    .isFalse();
        }
    }

    @Test
    void aPlaceInTheQueueIsGivenAtOnce() {
        Rate rate = new Rate(1, Duration.ofHours(1), null, 5L);
        try (Redtier redtier = redtier(Instances.patient(), Algorithm.LeakyBucket, rate)) {
            AsyncRateLimiter limiter = redtier.asyncLimiter();
            assertThat(limiter.check(REQUEST).toCompletableFuture().join().delay())
                    .isZero();
            assertThat(limiter.check(REQUEST).toCompletableFuture().join().delay())
                    .isGreaterThan(Duration.ofMinutes(50));
        }
    }

    @Test
    void whatTheOtherFormThrowsIsInTheStage() {
        try (Redtier redtier = redtier(Instances.patient(), Algorithm.FixedWindow, new Rate(1, DAY, null))) {
            assertThatThrownBy(redtier.asyncLimiter().check("unknown", "ann", 1).toCompletableFuture()::join)
                    .hasCauseInstanceOf(UnknownPolicyException.class);
        }
    }

    @Test
    void thousandsAreDecidedInBoundedTimeWithoutRedis() {
        Redtier.Builder builder = Redtier.builder().commandTimeout(Duration.ofSeconds(2));
        try (Redtier redtier = redtier(builder, Algorithm.FixedWindow, new Rate(1, DAY, null))) {
            REDIS.server().suspend();
            long started = System.nanoTime();
            List<CompletableFuture<Decision>> all = checkAll(redtier);
            assertThat(all)
                    .allMatch(each -> each.join().degraded() && each.join().allowed());
            assertThat(Duration.ofNanos(System.nanoTime() - started)).isLessThan(Duration.ofSeconds(16));
            // Otherwise closing the instance waits for further timeouts.
            REDIS.server().resume();
        } finally {
            REDIS.server().resume();
        }
    }
}
