/** TLS to the nodes of a RedisCluster, for the library and the operator. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.tls;
