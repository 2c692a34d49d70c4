/** Runs code around the work of methods that return before it begins: Reactor types, Kotlin flows and suspend functions. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.spring.deferred;
