/** Creates the threads of the library. Internal. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.thread;
