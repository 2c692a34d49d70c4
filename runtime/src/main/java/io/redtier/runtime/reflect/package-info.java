/** Reads the state of the application's objects without calling their methods. Internal. */
package io.redtier.runtime.reflect;
