package io.redtier.compiler.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.redtier.compiler.advice.CacheSimulation.Change;
import io.redtier.compiler.advice.CacheSimulation.Workload;
import io.redtier.compiler.rules.PolicyPart;
import io.redtier.crds.policy.CacheAdvice;
import io.redtier.crds.policy.RecordingStatus;
import io.redtier.crds.policy.TtlPrediction;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.values.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds the predictions from a sample to a simulation of all keys at the other TTL. */
class TtlAdviceTest {
    private static final long SEED = Long.getLong("advice.seed", 1);
    private static final CacheEntry CACHE = cache("32s", false);
    private static final Traffic CORRECT =
            new CacheSimulation(CACHE, Workload.UNIFORM, Change.INVALIDATED, SEED).traffic();

    private static CacheEntry cache(String ttl, boolean refreshes) {
        Duration duration = Durations.parse(ttl);
        return CacheEntry.builder("shop/shop", "shop:", duration)
                .ttlJitterPercent(10)
                .strategy(refreshes ? CacheEntry.Strategy.RefreshAhead : CacheEntry.Strategy.CacheAside)
                .refreshAhead(refreshes ? new CacheEntry.RefreshAhead(duration.dividedBy(4)) : null)
                .build();
    }

    private static RecordingStatus report(CacheEntry cache, Traffic traffic) {
        return Report.of(
                new PolicyPart(Map.of("c", cache), Map.of(), Map.of(), Map.of()), Map.of("shop/shop", traffic));
    }

    private static Traffic with(Set<String> missing, Traffic.Evictions evictions) {
        return new Traffic(CORRECT.start(), CORRECT.duration(), CORRECT.uploads(), new TreeSet<>(missing), evictions);
    }

    @ParameterizedTest
    @CsvSource({
        "ZIPF, INVALIDATED, false",
        "UNIFORM, INVALIDATED_BY_TAG, false",
        "SCAN, INVALIDATED, false",
        "SESSIONS, INVALIDATED, false",
        "UNIFORM, INVALIDATED, true"
    })
    void predictsHalfAndFourTimesTheTtl(Workload workload, Change change, boolean refreshes) {
        CacheEntry current = cache("32s", refreshes);
        CacheAdvice advice =
                TtlAdvisor.advise("c", current, new CacheSimulation(current, workload, change, SEED).traffic());

        assertThat(advice.getSamplePercent()).isLessThan(30);
        assertThat(advice.getNotes()).isNull();
        assertThat(advice.getChangedReloads()).isZero();
        for (TtlPrediction prediction :
                List.of(advice.getPredictions().get(2), advice.getPredictions().get(5))) {
            CacheSimulation real =
                    new CacheSimulation(cache(prediction.getTtl(), refreshes), workload, change, SEED + 1);
            assertThat(prediction.getHitRatePercent())
                    .as("%s", prediction)
                    .isCloseTo(real.hitRatePercent(), within(3.0));
            assertThat(prediction.getLoadsPerMinute()).isCloseTo(real.loadsPerMinute(), withinPercentage(10));
            assertThat(prediction.getMemoryBytes()).isCloseTo(real.bytes(), withinPercentage(15));
        }
    }

    @Test
    void recommendsALongerTtlOnlyWithoutMissingInvalidations() {
        RecordingStatus correct = report(CACHE, CORRECT);
        RecordingStatus forgetful =
                report(CACHE, new CacheSimulation(CACHE, Workload.UNIFORM, Change.FORGOTTEN, SEED).traffic());

        assertThat(correct.getCaches().get(0).getComparedReloads()).isGreaterThan(1_000);
        assertThat(correct.getChanges())
                .extracting("field", "value")
                .containsExactly(tuple("spec.caches.c.ttl", "2m8s"));
        CacheAdvice advice = forgetful.getCaches().get(0);
        // A key changes every 2,500 s, and is reloaded every 55 s.
        assertThat(100.0 * advice.getChangedReloads() / advice.getComparedReloads())
                .isBetween(1.5, 3.0);
        assertThat(advice.getMaxStaleness()).isEqualTo("32s");
        assertThat(forgetful.getChanges()).isNull();
    }

    @Test
    void recommendsAShorterTtlIfItCostsNoHits() {
        CacheEntry cache = cache("3m", false);

        assertThat(report(cache, new CacheSimulation(cache, Workload.SESSIONS, Change.INVALIDATED, SEED).traffic())
                        .getChanges())
                .extracting("value")
                .containsExactly("22s500ms");
    }

    @Test
    void doesNotRecommendAShorterTtlThatSavesNothing() {
        CacheAdvice advice = TtlAdvisor.advise("c", CACHE, CORRECT);
        TtlPrediction current = TtlAdvisor.confirmed(advice);
        // As when the values bring a TTL that is shorter than all of these.
        advice.getPredictions().forEach(prediction -> {
            prediction.setHitRatePercent(current.getHitRatePercent());
            prediction.setLoadsPerMinute(current.getLoadsPerMinute());
            prediction.setMemoryBytes(current.getMemoryBytes());
        });

        assertThat(Recommendations.of(advice, CACHE)).isEmpty();
    }

    @Test
    void saysWhenRedisMayHaveLostInstances() {
        Traffic none =
                new Traffic(CORRECT.start(), CORRECT.duration(), List.of(), new TreeSet<>(), Traffic.Evictions.NONE);

        assertThat(report(CACHE, none).getNotes()).first().asString().contains("No instance delivered events");
        assertThat(report(CACHE, with(Set.of(), Traffic.Evictions.SOME)).getNotes())
                .first()
                .asString()
                .contains("may be missing");
    }

    @Test
    void aSuspendedCacheHasNoTtl() {
        assertThat(TtlAdvisor.advise("c", CACHE.toBuilder().suspended(true).build(), CORRECT)
                        .getTtl())
                .isNull();
    }

    @Test
    void saysWhatItDoesNotKnow() {
        assertThat(report(CACHE, CORRECT).getCaches().get(0).getPredictions().get(6))
                .extracting("ttl", "hitRatePercent", "unknown")
                .containsExactly("4m16s", null, "needs a recording of 12m48s");

        CacheAdvice evicted = TtlAdvisor.advise("c", CACHE, with(Set.of(), Traffic.Evictions.SOME));
        assertThat(evicted.getPredictions()).isNull();
        assertThat(evicted.getNotes()).singleElement().asString().contains("evicted keys");

        assertThat(TtlAdvisor.advise("unused", CACHE, CORRECT).getNotes().get(0))
                .contains("too few reads");
        assertThat(TtlAdvisor.advise("c", cache("8s", false), CORRECT)
                        .getNotes()
                        .get(0))
                .contains("unreliable");

        RecordingStatus partial = report(CACHE, with(Set.of("catalog-7"), Traffic.Evictions.NONE));
        assertThat(partial.getNotes().get(0)).contains("delivered no events", "catalog-7");
        assertThat(partial.getChanges()).isNull();
        assertThat(partial.getCaches().get(0).getChangedReloads()).isNull();
    }
}
