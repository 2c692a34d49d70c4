package io.redtier.operator.rediscluster.observation;

import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import java.util.List;
import java.util.Optional;

/**
 * Faults that Kubernetes reports and the Redis nodes do not. Immutable.
 *
 * @param deletedClaims the PersistentVolumeClaims that are being deleted, with the remedy
 * @param unreadyNodes one sentence for each Kubernetes node that is NotReady and has pods of the RedisCluster
 * @param noEndpoint why the Service for writes does not lead to a working primary
 */
public record KubernetesFaults(
        Optional<Problem> deletedClaims, List<String> unreadyNodes, Optional<BlockingError> noEndpoint) {

    public static final KubernetesFaults NONE = new KubernetesFaults(Optional.empty(), List.of(), Optional.empty());

    public KubernetesFaults {
        unreadyNodes = List.copyOf(unreadyNodes);
    }
}
