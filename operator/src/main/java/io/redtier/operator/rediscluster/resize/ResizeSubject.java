package io.redtier.operator.rediscluster.resize;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.SoleCopies;
import java.util.Collection;
import java.util.Set;

/**
 * The Redis pods in one reconciliation.
 *
 * @param rolling must have been derived from {@code set} and {@code pods}
 * @param onlyCopies names of the pods whose data no other Redis node has
 */
public record ResizeSubject(
        RedisCluster cluster,
        StatefulSet set,
        Collection<Pod> pods,
        RollingSet rolling,
        Collection<PersistentVolumeClaim> claims,
        Set<String> onlyCopies,
        SoleCopies approvals,
        Forks forks) {

    /**
     * The forks that new replicas will cause.
     *
     * @param withoutRoom names of the pods that will fork, and whose memory limit has no room for that
     * @param held whether the first replicas wait, so that no running pod may be replaced yet
     */
    public record Forks(Set<String> withoutRoom, boolean held) {}
}
