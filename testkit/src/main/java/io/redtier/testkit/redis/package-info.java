/** An in-memory Redis that speaks RESP2 and runs the Lua scripts of the library. Internal. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.testkit.redis;
