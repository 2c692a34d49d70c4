package io.redtier.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.testing.OneRedis;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ConfigurableApplicationContext;

/** Cached methods whose origin fails. */
@Timeout(120)
class StaleIfErrorIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    static class Prices {
        @Cacheable(cacheNames = "a", key = "#key", sync = true)
        public String price(String key, Callable<String> origin) throws Exception {
            return origin.call();
        }
    }

    @Test
    void aFailureGivesTheStoredValueAndAnAnswerRemovesIt() throws Exception {
        try (ConfigurableApplicationContext app = Applications.start(Applications.builder(REDIS.server(), Prices.class)
                .properties(
                        "redtier.caches.a.stale-if-error.fresh-for=1ms",
                        "redtier.caches.a.stale-if-error.answers=java.lang.SecurityException"))) {
            Prices prices = app.getBean(Prices.class);
            Callable<String> down = () -> {
                throw new IllegalStateException("down");
            };
            prices.price("failing", () -> "old");
            prices.price("denied", () -> "old");
            Thread.sleep(5);

            assertThat(prices.price("failing", down)).isEqualTo("old");
            assertThatThrownBy(() -> prices.price("denied", () -> {
                        throw new SecurityException();
                    }))
                    .isInstanceOf(SecurityException.class);
            assertThatThrownBy(() -> prices.price("denied", down)).hasMessage("down");
        }
    }
}
