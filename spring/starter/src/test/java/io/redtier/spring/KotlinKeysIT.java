package io.redtier.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.LockHandle;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import io.redtier.runtime.RateLimitedException;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.key.CacheKey;
import io.redtier.runtime.testing.OneRedis;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import kotlin.Pair;
import kotlin.UInt;
import kotlin.text.Regex;
import kotlin.time.TimedValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** Uses data classes and value classes of Kotlin's standard library, so that the tests need no Kotlin compiler. */
class KotlinKeysIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    static class Orders {
        @Locked(value = "order", key = "#key")
        public void locked(Object key) {}

        @RateLimited(value = "once", key = "#key")
        public void limited(Object key) {}
    }

    @Test
    void dataClassesAndValueClassesAreKeysOfLocksAndLimits() throws Exception {
        try (ConfigurableApplicationContext app = Applications.start(
                Applications.builder(REDIS.server(), Orders.class).properties("redtier.locks.order.max-wait=0s"))) {
            assertLocks(app, new Pair<>("ann", 7), "(ann,7)");
            assertLocks(app, new Pair<>("a,b", null), "(a\\,b,null)");
            assertLocks(app, UInt.class.getMethod("box-impl", int.class).invoke(null, 7), "7");
            // A property of a value class changes the names of the generated methods.
            var timed = TimedValue.class.getDeclaredConstructor(Object.class, long.class);
            timed.setAccessible(true);
            assertLocks(app, timed.newInstance("ann", 8L), "(ann,8)");

            Orders orders = app.getBean(Orders.class);
            Pair<String, ?> ann = new Pair<>("ann", inOrder("a", "b"));
            Pair<String, ?> bob = new Pair<>("bob", inOrder("a", "b"));
            orders.limited(ann);
            orders.limited(bob);
            orders.limited(inOrder(ann, bob));
            assertThatThrownBy(() -> orders.limited(new Pair<>("ann", inOrder("b", "a"))))
                    .isInstanceOf(RateLimitedException.class);
            assertThatThrownBy(() -> orders.limited(inOrder(bob, ann))).isInstanceOf(RateLimitedException.class);

            assertThatThrownBy(() -> orders.locked(new Pair<>("ann", new Regex("not a data class"))))
                    .hasMessageContaining("kotlin.text.Regex cannot be used as a key");
        }
    }

    /** Evictions would not reach the entries of version 1.2.0 under another key. */
    @Test
    void cachesKeepADataClassUnderItsDigest() throws Exception {
        assertThat(CacheKey.of(new Pair<>("ann", 7)).text()).matches("#[0-9a-f]{32}");
    }

    private static Set<Object> inOrder(Object first, Object second) {
        return new LinkedHashSet<>(List.of(first, second));
    }

    private static void assertLocks(ConfigurableApplicationContext app, Object key, String text) {
        Orders orders = app.getBean(Orders.class);
        orders.locked(key);
        LockHandle held = app.getBean(Redtier.class).lock("order").acquire(text);
        try (held) {
            assertThatThrownBy(() -> orders.locked(key)).isInstanceOf(LockNotAcquiredException.class);
        }
    }
}
