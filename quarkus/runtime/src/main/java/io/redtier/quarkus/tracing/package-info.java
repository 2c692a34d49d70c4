/** Reports the library's calls to the OpenTelemetry extension. Internal. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.quarkus.tracing;
