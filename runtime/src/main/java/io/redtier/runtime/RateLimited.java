package io.redtier.runtime;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Counts each call of a method by a limit of the policy document, and refuses those over it with a {@link
 * RateLimitedException}. Needs Redtier's integration with Spring Boot or Quarkus. As long as the document has no such
 * limit, nothing is limited.
 *
 * <pre>{@code
 * @RateLimited(value = "exports", key = "#tenant")
 * public Report export(String tenant) { ... }
 * }</pre>
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface RateLimited {
    /** The limit's name in the document. Its conditions and its own key do not matter here. */
    String value();

    /**
     * Who is counted: a parameter or a property of one, such as {@code #tenant} or {@code #order.customer.id}; with
     * Spring any SpEL. The value can be a scalar, a record, a Kotlin data class, or a list or set of these. Equal sets are
     * the same key. Default: all callers together.
     */
    String key() default "";

    /** What a call costs, 1 or more. */
    long cost() default 1;
}
