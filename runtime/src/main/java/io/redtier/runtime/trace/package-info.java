/** Reports the library's calls as spans, and carries the caller's trace context to loaders and callbacks. Internal. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.trace;
