/** Runs the application's code on the library's threads, and describes its failures. Internal. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.context;
