/** Creates the threads of the library. Internal. */
package io.redtier.runtime.thread;
