/** Sends commands to one Redis node: lends its connections, and batches the calls of many threads. */
@org.jetbrains.annotations.ApiStatus.Internal
@org.jspecify.annotations.NullMarked
package io.redtier.runtime.redis.dispatch;
