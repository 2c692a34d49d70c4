/** Runs the server's own client in a pod of a RedisCluster. */
package io.redtier.kubectl.cli;
