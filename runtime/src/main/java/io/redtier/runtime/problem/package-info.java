/** The HTTP error responses of the sidecar, the rate limit service, and the integrations with Spring and Quarkus. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.problem;
