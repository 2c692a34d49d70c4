package io.redtier.runtime.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TracedHandlesTest {
    /** The default methods that only call another method of their interface. */
    private static final Set<String> CONVENIENCE =
            Set.of("invalidateTags(String[])", "withTtl(Duration)", "checkAll(List)");

    /** Otherwise a new default method of an interface would lose its implementation as soon as tracing is on. */
    @ParameterizedTest
    @ValueSource(
            classes = {
                TracedCache.class,
                TracedAsyncCache.class,
                TracedLock.class,
                TracedLock.Handle.class,
                TracedAsyncLock.class,
                TracedLimiter.class,
                TracedLimiter.Admitted.class,
                TracedAsyncLimiter.class,
                TracedSemaphore.class,
                TracedSemaphore.Held.class
            })
    void aTracedHandleForwardsEveryMethod(Class<?> handle) {
        assertThat(Arrays.stream(handle.getMethods())
                        .filter(method -> method.isDefault() && !Modifier.isStatic(method.getModifiers()))
                        .map(TracedHandlesTest::signature))
                .isSubsetOf(CONVENIENCE);
    }

    private static String signature(Method method) {
        return Arrays.stream(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(",", method.getName() + "(", ")"));
    }
}
