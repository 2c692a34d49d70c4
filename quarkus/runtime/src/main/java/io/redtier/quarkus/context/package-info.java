/** Carries the application's context to the library's threads. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.quarkus.context;
