package io.redtier.testredis;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/** Marks a {@code *Test} that needs Linux, for {@code /proc} or for other loopback addresses than 127.0.0.1. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(RequiredPrograms.class)
public @interface NeedsLinux {
    /** Returns the programs that must also be on the {@code PATH}. */
    String[] programs() default {};
}
