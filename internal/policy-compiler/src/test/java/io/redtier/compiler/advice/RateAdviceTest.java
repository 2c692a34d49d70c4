package io.redtier.compiler.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.redtier.crds.policy.LimitAdvice;
import io.redtier.crds.policy.RatePrediction;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.recording.SimulatedInstance;
import io.redtier.runtime.recording.format.LimitSample;
import io.redtier.runtime.recording.format.RequestRun;
import io.redtier.runtime.recording.format.Upload;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Holds the predictions from bounded recordings to a replay of every request. */
class RateAdviceTest {
    private static final long SEED = Long.getLong("advice.seed", 1);
    private static final Duration DURATION = Duration.ofMinutes(5);
    private static final Rate RATE = new Rate(40, Duration.ofSeconds(10), null);
    private static final List<Request> REQUESTS = requests();
    private static final Traffic TRAFFIC = record();

    private record Request(long micros, String subject) {}

    /** 20,000 users with a visit each, and three floods that start at different times. */
    private static List<Request> requests() {
        SplittableRandom random = new SplittableRandom(SEED);
        List<Request> requests = new ArrayList<>();
        for (int user = 0; user < 20_000; user++) {
            long start = random.nextLong(290_000_000);
            for (int left = 1 + (int) (-4 * Math.log(1 - random.nextDouble())); left > 0; left--) {
                requests.add(new Request(start + random.nextLong(5_000_000), "user-" + user));
            }
        }
        for (int flood = 1; flood <= 3; flood++) {
            for (int left = 20_000; left > 0; left--) {
                requests.add(new Request(random.nextLong(flood * 60_000_000L, 290_000_000), "flood-" + flood));
            }
        }
        requests.sort(Comparator.comparingLong(Request::micros));
        return requests;
    }

    private static Traffic record() {
        AtomicLong now = new AtomicLong();
        List<SimulatedInstance> instances = Stream.generate(
                        () -> new SimulatedInstance(DURATION, RATE, 30_000, SEED, now::get))
                .limit(2)
                .toList();
        SplittableRandom random = new SplittableRandom(SEED);
        for (Request request : REQUESTS) {
            now.set(request.micros());
            instances.get(random.nextInt(2)).request(request.subject());
        }
        return traffic(instances.stream().map(SimulatedInstance::upload).toList());
    }

    private static Traffic traffic(List<Upload> uploads) {
        return new Traffic(Instant.EPOCH, DURATION, uploads, new TreeSet<>(), Traffic.Evictions.UNKNOWN);
    }

    private static LimitEntry limit(Algorithm algorithm, Rate rate) {
        return LimitEntry.builder("shop/shop", "rl:shop:api:l:", algorithm, rate, List.of())
                .build();
    }

    /** Returns the rejected requests of each subject that has any. */
    private static Map<String, Long> rejected(Algorithm algorithm, long limit) {
        Rate rate = new Rate(limit, RATE.window(), null);
        Map<String, LimitCounter> counters = new HashMap<>();
        Map<String, Long> rejected = new HashMap<>();
        for (Request request : REQUESTS) {
            if (counters.computeIfAbsent(request.subject(), subject -> new LimitCounter(algorithm, rate))
                            .take(request.micros(), 1, 1)
                    == 0) {
                rejected.merge(request.subject(), 1L, Long::sum);
            }
        }
        return rejected;
    }

    @ParameterizedTest
    @EnumSource(names = {"TokenBucket", "FixedWindow", "SlidingWindowLog", "SlidingWindowCounter"})
    void predictsTheRejectionsOfUsersAndFloods(Algorithm algorithm) {
        LimitAdvice advice = RateAdvisor.advise("l", limit(algorithm, RATE), TRAFFIC, 300_000);

        assertThat(advice.getSamplePercent()).isLessThan(40);
        assertThat(advice.getRequests()).isEqualTo(REQUESTS.size());
        assertThat(advice.getSubjects()).isCloseTo(20_003, withinPercentage(5));
        assertThat(advice.getPredictions()).extracting("limit").containsExactly(5L, 10L, 20L, 40L, 80L, 160L, 320L);
        for (RatePrediction prediction : advice.getPredictions()) {
            Map<String, Long> real = rejected(algorithm, prediction.getLimit());
            assertThat(prediction.getRejectedRequests())
                    .isCloseTo(real.values().stream().mapToLong(Long::longValue).sum(), withinPercentage(5));
        }
        assertThat(advice.getPredictions().get(0).getRejectedSubjects())
                .isCloseTo(rejected(algorithm, 5).size(), withinPercentage(10));
        assertThat(advice.getPredictions().get(6).getRejectedSubjects()).isEqualTo(3);
        long lowest = advice.getLowest().getLimit();
        assertThat(rejected(algorithm, lowest + 2)).hasSizeLessThanOrEqualTo(20);
        assertThat(rejected(algorithm, lowest - 3)).hasSizeGreaterThan(20);
        assertThat(advice.getNotes()).singleElement().asString().contains("mode: Shadow");
    }

    @Test
    void aFloodOfAnySizeTakesBoundedWork() {
        long requests = 1_000_000_000_000L;
        List<RequestRun> flood = List.of(new RequestRun(1, 0, 300_000_000, requests, requests));
        Traffic traffic = traffic(
                List.of(new Upload(0, List.of(), List.of(new LimitSample("api/l", 0, requests, List.of(), flood)))));

        LimitAdvice advice = RateAdvisor.advise(
                "l", limit(Algorithm.TokenBucket, new Rate(1_000, Duration.ofSeconds(1), 1L)), traffic, 1_000);

        assertThat(requests - advice.getPredictions().get(3).getRejectedRequests())
                .isCloseTo(300_000, withinPercentage(1));
    }

    @Test
    void saysWhatItDoesNotKnow() {
        LimitEntry hourly = limit(Algorithm.FixedWindow, new Rate(40, Duration.ofHours(1), null));

        assertThat(RateAdvisor.advise("l", hourly, TRAFFIC, 1_000).getNotes().get(0))
                .contains("window of 1h");
        assertThat(RateAdvisor.advise("unused", limit(Algorithm.FixedWindow, RATE), TRAFFIC, 1_000)
                        .getNotes()
                        .get(0))
                .contains("too few requests");
        assertThat(RateAdvisor.advise("l", limit(Algorithm.Concurrency, RATE), TRAFFIC, 1_000)
                        .getPredictions())
                .isNull();
    }
}
