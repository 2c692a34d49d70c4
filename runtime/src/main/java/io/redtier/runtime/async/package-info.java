/** Runs operations that hold no thread while they wait. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.async;
