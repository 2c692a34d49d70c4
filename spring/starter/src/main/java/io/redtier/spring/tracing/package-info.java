/** Reports the library's calls to Micrometer Observation. Internal. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.spring.tracing;
