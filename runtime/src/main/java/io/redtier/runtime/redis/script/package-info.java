/** Lua scripts: their calls, arguments, replies and hash slots. */
@org.jetbrains.annotations.ApiStatus.Internal
@org.jspecify.annotations.NullMarked
package io.redtier.runtime.redis.script;
