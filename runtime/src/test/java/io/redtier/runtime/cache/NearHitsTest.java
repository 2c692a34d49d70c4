package io.redtier.runtime.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.entry.EntryScopes;
import java.time.Clock;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NearHitsTest {
    private static final Tags NEAR_HITS = Tags.of("cache", "products", "result", "near_hit");

    private final SimpleMeterRegistry application = new SimpleMeterRegistry();

    /** The registries of one instance. */
    private static final class Instance {
        private final SimpleMeterRegistry reported = new SimpleMeterRegistry();
        private final EntryScopes scopes;

        Instance(MeterRegistry application) {
            scopes = new EntryScopes(application, reported);
        }

        double reportedHits() {
            return reported.get("redtier.cache.calls")
                    .tags(NEAR_HITS)
                    .functionCounter()
                    .count();
        }

        CacheMeters handle(String cache) {
            return new CacheMeters(scopes.cache(cache), new NotCachedReasons(Clock.systemUTC()), true);
        }
    }

    /** Finds the meter as programs written for 1.0.0 do. */
    private double published() {
        return application.get("redtier.cache.calls").tags(NEAR_HITS).counter().count();
    }

    @Test
    void aSharedRegistryHasTheSumOfAllHandlesAndInstances() {
        Instance first = new Instance(application);
        Instance second = new Instance(application);

        first.handle("products").count(Event.NEAR_HIT);
        first.handle("products").count(Event.NEAR_HIT, 2);
        first.handle("feeds").count(Event.NEAR_HIT);
        second.handle("products").count(Event.NEAR_HIT, 10);

        assertThat(published()).isEqualTo(13);
        assertThat(first.reportedHits()).isEqualTo(3);
        assertThat(second.reportedHits()).isEqualTo(10);
    }

    @Test
    void aRegistryThatJoinsACompositeLaterGetsTheHits() {
        CompositeMeterRegistry global = new CompositeMeterRegistry();
        CacheMeters products = new Instance(global).handle("products");
        global.add(application);

        products.count(Event.NEAR_HIT);

        assertThat(published()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cache", "result"})
    void aRegistryThatDropsATagStillCountsEveryNearHit(String tag) {
        application.config().meterFilter(MeterFilter.ignoreTags(tag));
        Instance instance = new Instance(application);

        instance.handle("products").count(Event.NEAR_HIT);
        instance.handle("feeds").count(Event.NEAR_HIT, 2);

        assertThat(application.get("redtier.cache.calls").meters().stream()
                        .mapToDouble(meter -> meter.measure().iterator().next().getValue())
                        .sum())
                .isEqualTo(3);
        assertThat(instance.reportedHits()).isEqualTo(1);
    }

    @Test
    void nearHitsCountAsSavedTime() {
        CacheMeters products = new Instance(application).handle("products");

        products.loaded(TimeUnit.SECONDS.toNanos(2));
        products.count(Event.HIT);
        products.count(Event.NEAR_HIT, 4);

        assertThat(application.get("redtier.cache.saved").timeGauge().value(TimeUnit.SECONDS))
                .isEqualTo(10);
    }
}
