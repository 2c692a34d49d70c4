package io.redtier.runtime;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Adds tags to the results that {@code @Cacheable}, {@code @CachePut} or {@code @CacheResult} stores for a method. Needs
 * Redtier's integration with Spring Boot or Quarkus, and a cache whose policy sets {@code tags}.
 *
 * <pre>{@code
 * @Cacheable("searches")
 * @CacheTags({"category:{#category}", "product:{#result.id}"})
 * public List<Product> search(String category) { ... }
 * }</pre>
 *
 * @see InvalidateTags
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface CacheTags {
    /**
     * The tags. A placeholder in braces names a parameter or {@code #result}, optionally followed by properties, such as
     * <code>{#order.customer.id}</code>. A collection or array gives one tag for each element, and null gives no tag.
     */
    String[] value();
}
