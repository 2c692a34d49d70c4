/** What Spring MVC and WebFlux share: reading requests for limits, and refusing them. Internal. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.spring.http;
