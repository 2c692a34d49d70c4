package io.redtier.testredis;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test that uses other servers than Redis 7.0, so that {@code ./redtier test --versions} selects its class. The test is
 * skipped if a server is not installed that the annotation lists, or that the test gets as a {@link ServerLine} argument.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(InstalledServers.class)
public @interface NeedsServers {
    /** Returns the servers that every run of the test needs. */
    ServerLine[] value() default {};
}
