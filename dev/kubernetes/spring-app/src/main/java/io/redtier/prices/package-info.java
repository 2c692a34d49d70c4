/** A Spring Boot app with Redtier's default settings and without retries of its own. */
package io.redtier.prices;
