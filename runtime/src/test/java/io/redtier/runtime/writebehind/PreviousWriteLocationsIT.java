package io.redtier.runtime.writebehind;

import static io.redtier.runtime.testing.Documents.cacheDocument;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.policy.RecentCounts;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.OneRedis;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Calls that overlap a change from write-behind to another strategy. */
class PreviousWriteLocationsIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final PolicyStore policies = new PolicyStore(
            new ConnectionSettings(Path.of("none"), Duration.ofSeconds(10), 2, true),
            meters,
            "test",
            new RecentCounts(meters, System::nanoTime));
    private final PreviousWriteLocations locations = new PreviousWriteLocations();
    private ActivePolicy before;
    private ActivePolicy after;

    @BeforeEach
    void changeTheStrategy() {
        before = activate(1, "\"ttl\": \"1h\", \"strategy\": \"WriteBehind\", \"writeBehind\": {}");
        locations.follow(before);
        after = activate(2, "\"ttl\": \"1h\"");
    }

    @AfterEach
    void close() {
        policies.close();
    }

    @Test
    void aCallBeforeTheListenerFindsThePreviousLocation() {
        assertThat(locations.sites("products", after)).hasSize(1);

        locations.follow(after);

        assertThat(locations.sites("products", after)).hasSize(1);
    }

    @Test
    void aCallWithThePreviousDocumentDoesNotEraseTheLocation() {
        locations.follow(after);

        assertThat(locations.sites("products", before)).isEmpty();

        assertThat(locations.sites("products", after)).hasSize(1);
    }

    @Test
    void aListedLocationReplacesTheRememberedOneUntilItIsClosed() {
        assertThat(locations.sites("products", listing(3, 0))).hasSize(1);

        assertThat(locations.sites("products", listing(4, 1))).isEmpty();
    }

    private ActivePolicy listing(long generation, long closedAt) {
        CacheEntry cache = before.cache("products");
        PreviousLocation location = new PreviousLocation(
                PreviousLocation.Kind.WriteBehind,
                "products",
                cache.policy(),
                cache.cluster(),
                cache.keyPrefix(),
                before.document().clusters().get(cache.cluster()),
                new PreviousLocation.Move(1, 0, closedAt));
        policies.offer(
                "the test",
                after.document().withPreviousLocations(List.of(location)).withGeneration(generation));
        return policies.current();
    }

    private ActivePolicy activate(long generation, String cache) {
        policies.offer(
                "the test", cacheDocument(REDIS.server().address(), cache).withGeneration(generation));
        return policies.current();
    }
}
