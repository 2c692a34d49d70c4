/** Annotated methods, for the integrations with frameworks. Internal. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.method;
