/** Work queues on Redis Streams. Internal; the API is {@link io.redtier.runtime.Queue}. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.queue;
