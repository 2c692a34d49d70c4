package io.redtier.operator.rediscluster.plan;

import java.util.Optional;
import java.util.Set;

/**
 * The progress of a load, a full sync or a first rewrite, which take minutes with gigabytes of data. Immutable.
 *
 * @param description what the Redis node is doing, to be read after the name of its pod; empty if nothing takes long
 * @param advancing whether the Redis node has recently made progress
 * @param looping whether the Redis node starts one full sync after another
 * @param waitingReplicas the addresses of the replicas that wait for a snapshot of this Redis node
 */
public record Transfer(Optional<String> description, boolean advancing, boolean looping, Set<String> waitingReplicas) {

    public static final Transfer NONE = new Transfer(Optional.empty(), false, false, Set.of());
}
