/** The meters and the state of each cache, limit, lock and queue, from its first use until its removal from the policies. */
@org.jetbrains.annotations.ApiStatus.Internal
@org.jspecify.annotations.NullMarked
package io.redtier.runtime.entry;
