package io.redtier.relay.shard;

/**
 * A Redis node's PSYNC command.
 *
 * @param replicationId {@code ?} if the node cannot continue any history
 * @param offset        the first byte that the node lacks
 * @param version       what a Valkey node announced with {@code REPLCONF version}, or null
 */
public record SyncRequest(String replicationId, long offset, String version) {}
