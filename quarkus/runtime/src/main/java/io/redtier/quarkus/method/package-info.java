/** Annotated methods. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.quarkus.method;
