package io.redtier.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.cache.CacheKey;
import io.quarkus.cache.CacheResult;
import io.quarkus.test.QuarkusUnitTest;
import io.redtier.runtime.CacheTags;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import io.redtier.runtime.RateLimitedException;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.Instances;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Annotations that work on unusual methods, and those of unused classes, do not fail the build. */
@SuppressWarnings("UnusedMethod")
class UnusualMethodsIT {
    @RegisterExtension
    static final QuarkusUnitTest APP = RealRedis.attachTo(new QuarkusUnitTest()
            .withApplicationRoot(app -> app.addClasses(Exports.class, Unused.class, NoBean.class, RealRedis.class))
            .overrideConfigKey("quarkus.cache.type", "redtier")
            .overrideConfigKey("redtier.command-timeout", "10s")
            .overrideConfigKey("redtier.caches.rows.ttl", "1h")
            .overrideConfigKey("redtier.caches.rows.tags.enabled", "true")
            .overrideConfigKey("redtier.limits.once.algorithm", "sliding-window-log")
            .overrideConfigKey("redtier.limits.once.rate.limit", "1")
            .overrideConfigKey("redtier.limits.once.rate.window", "1h")
            .overrideConfigKey("redtier.limits.once.key", "principal")
            .overrideConfigKey("redtier.limits.once.when.by-name-only", "true")
            .setLogRecordPredicate(record -> record.getLoggerName().endsWith(".PrivateMethodsProcessor"))
            .assertLogRecords(records -> assertThat(records)
                    .extracting(LogRecord::getMessage)
                    .satisfiesExactlyInAnyOrder(
                            warning -> assertThat(warning).contains("Unused.hidden"),
                            warning -> assertThat(warning).contains("NoBean.hidden"))));

    @Singleton
    public static class Exports {
        @RateLimited(value = "once", key = "#names")
        static void shared(Set<String> names) {}

        @RateLimited(value = "once", key = "#names")
        final void closed(Set<String> names) {}

        @CacheResult(cacheName = "rows")
        @CacheTags("row:{#id}")
        static String read(@CacheKey String id, String row) {
            return row;
        }

        @InvalidateTags("row:{#id}")
        static void change(String id) {}
    }

    @Singleton
    public static class Unused {
        @Locked("orders")
        private void hidden() {}
    }

    public static class NoBean {
        @Locked("orders")
        private void hidden() {}
    }

    @Inject
    Exports exports;

    @Inject
    Redtier redtier;

    @Test
    void staticAndFinalMethodsCountEqualSetsTogether() {
        Instances.awaitConnected(redtier);
        assertLimited(Exports::shared, "ann", "bob");
        assertLimited(exports::closed, "eve", "joe");
    }

    @Test
    void staticMethodsTagByANamedParameter() {
        Instances.awaitConnected(redtier);
        Exports.read("1", "old");
        assertThat(Exports.read("1", "new")).isEqualTo("old");
        Exports.change("1");
        assertThat(Exports.read("1", "new")).isEqualTo("new");
    }

    private static void assertLimited(Consumer<Set<String>> method, String one, String other) {
        method.accept(new LinkedHashSet<>(List.of(one, other)));
        assertThatThrownBy(() -> method.accept(new LinkedHashSet<>(List.of(other, one))))
                .isInstanceOf(RateLimitedException.class);
    }
}
