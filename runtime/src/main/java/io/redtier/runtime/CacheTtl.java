package io.redtier.runtime;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets the TTL of the results that {@code @Cacheable}, {@code @CachePut} or {@code @CacheResult} stores for a method, up to
 * the TTL of the policy. Needs Redtier's integration with Spring Boot or Quarkus.
 *
 * <pre>{@code
 * @Cacheable("tokens")
 * @CacheTtl("#result.expiresAt")
 * public Token token(String client) { ... }
 * }</pre>
 *
 * @see Cache#withTtl(CacheExpiry)
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface CacheTtl {
    /**
     * A duration such as {@code 30s} or {@code 1h30m}, or a parameter or {@code #result}, optionally followed by properties.
     * The named value is a {@code Duration}, a whole number of seconds, or the time of expiry as an {@code Instant}, {@code
     * OffsetDateTime} or {@code ZonedDateTime}. For a collection the shortest TTL applies, and for null that of the policy.
     */
    String value();
}
