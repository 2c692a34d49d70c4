/** Reads the state of the application's objects without calling their methods. Internal. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.reflect;
