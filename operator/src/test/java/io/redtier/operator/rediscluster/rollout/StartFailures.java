package io.redtier.operator.rediscluster.rollout;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Optional;

/** Start failures as the operator reads them from the status of a pod. */
public final class StartFailures {

    private StartFailures() {}

    /** Returns the failure of a Redis container that has printed {@code log} and exited. */
    public static Optional<PodStartFailure> afterExit(String log) {
        Pod pod = Serialization.unmarshal("""
                metadata: {name: shop-0}
                status:
                  containerStatuses:
                  - {name: redis, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}
                """, Pod.class);
        pod.getStatus()
                .getContainerStatuses()
                .get(0)
                .getLastState()
                .getTerminated()
                .setMessage(log);
        return PodStartFailure.of(pod);
    }
}
