package io.redtier.runtime.testing;

import io.redtier.testredis.RequiredPrograms;
import java.util.List;
import net.jqwik.api.lifecycle.LifecycleContext;
import net.jqwik.api.lifecycle.SkipExecutionHook;

/** Applies {@link RequiredPrograms} to a class with jqwik properties, whose engine ignores the extensions of JUnit Jupiter. */
public final class NeedsRedis implements SkipExecutionHook {
    @Override
    public SkipResult shouldBeSkipped(LifecycleContext context) {
        var result = RequiredPrograms.require(context.label(), List.of("redis-server"));
        return result.isDisabled() ? SkipResult.skip(result.getReason().orElseThrow()) : SkipResult.doNotSkip();
    }
}
