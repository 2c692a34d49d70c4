package io.redtier.testredis;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Leaves a test out of the default run. It runs when its class is selected by name, and in the long runs. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(named = Tier.PROPERTY, matches = Tier.FULL, disabledReason = "slow")
public @interface Slow {
    /** Returns the estimated duration of a test that takes many minutes, by which {@code ./redtier test --parts} sizes its parts. */
    int minutes() default 0;
}
