package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.OneRedis;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/** Spring reads a cached method's Flux to its end, even if the caller cancels. The cache allows one load at a time. */
@Timeout(300)
class PartlyReadFluxIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static ConfigurableApplicationContext app;

    private final Lists lists = app.getBean(Lists.class);
    private final Sinks.Many<String> rows = Sinks.many().unicast().onBackpressureBuffer();

    static class Lists {
        @Cacheable(cacheNames = "a", key = "#key", unless = "#result.contains('private')")
        public Flux<String> read(String key, Flux<String> query) {
            return query;
        }

        @CacheEvict("a")
        public void evict(String key) {}
    }

    @BeforeAll
    static void start() {
        app = Applications.start(Applications.builder(REDIS.server(), Lists.class)
                .properties(
                        "redtier.caches.a.stampede-protection.lease=10m",
                        "redtier.caches.a.load-limit.max-concurrent=1",
                        "redtier.caches.a.load-limit.queue-timeout=10m"));
    }

    @AfterAll
    static void stop() {
        app.close();
    }

    private List<String> readAll(String key, Flux<String> query) {
        return lists.read(key, query).collectList().block();
    }

    private void readOnlyTheFirstRow(String key) {
        rows.tryEmitNext("lamp").orThrow();
        assertThat(lists.read(key, rows.asFlux()).blockFirst()).isEqualTo("lamp");
    }

    @Test
    void theWholeListIsCached() {
        readOnlyTheFirstRow("whole");
        rows.tryEmitNext("chair").orThrow();
        rows.tryEmitComplete().orThrow();

        eventually().until(() -> readAll("whole", Flux.just("private")).equals(List.of("lamp", "chair")));
    }

    @Test
    void anEvictionDiscardsAListThatIsStillBeingRead() {
        readOnlyTheFirstRow("evicted");
        lists.evict("evicted");
        rows.tryEmitComplete().orThrow();

        assertThat(readAll("evicted", Flux.just("new"))).containsExactly("new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aListThatIsNotStoredFreesItsSlot(boolean fails) {
        String key = "unstored " + fails;
        readOnlyTheFirstRow(key);
        rows.tryEmitNext("private").orThrow();
        (fails ? rows.tryEmitError(new IllegalStateException("the query has failed")) : rows.tryEmitComplete())
                .orThrow();

        assertThat(readAll(key, Flux.just("new"))).containsExactly("new");
    }
}
