/** Lua scripts: their calls, arguments, replies and hash slots. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.redis.script;
