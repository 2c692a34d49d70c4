package io.redtier.runtime.testing;

import io.redtier.testredis.Tier;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** Runs a fifth of the tries of each property in a class. {@code ./redtier test --full} runs all of them. */
public final class FewerTries implements AroundPropertyHook {
    private static final int DIVISOR = 5;

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property)
            throws Throwable {
        PropertyAttributes attributes = context.attributes();
        if (!Tier.isFull()) {
            attributes.tries().ifPresent(tries -> attributes.setTries(Math.max(1, tries / DIVISOR)));
        }
        return property.execute();
    }
}
