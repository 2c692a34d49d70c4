package io.redtier.runtime;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Invalidates tags in all caches of the workload after a method and its transaction have ended. For an asynchronous or
 * reactive method, that happens before its result completes. A method that throws may still have committed, so its tags are
 * invalidated too, except those that need {@code #result}. Needs Redtier's integration with Spring Boot or Quarkus.
 *
 * <pre>{@code
 * @InvalidateTags("product:{#product.id}")
 * public void save(Product product) { ... }
 * }</pre>
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface InvalidateTags {
    /** The tags, written as in {@link CacheTags#value}. */
    String[] value();
}
