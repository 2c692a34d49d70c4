package io.redtier.operator.rediscluster.rollout;

import io.redtier.operator.rediscluster.plan.ReplicationGroup;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Pods and StatefulSets for tests of rolling updates. */
final class RollingSets {

    static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    static final PodStartFailure NO_IMAGE = new PodStartFailure("ImagePullBackOff", "nothing:1 is not there", true);

    private RollingSets() {}

    record Handed(String from, String to, String reason) implements Step {
        @Override
        public String describe() {
            return from + " -> " + to;
        }
    }

    static ReplicationGroup line(String primary, String... replicas) {
        return new ReplicationGroup(
                primary, List.of(replicas), reason -> Optional.of(new Handed(primary, replicas[0], reason)));
    }

    static RollingPod pod(String set, int ordinal, boolean current) {
        return new RollingPod(set + "-" + ordinal, "1", current, true, false, NOW, Optional.empty(), false);
    }

    static RollingPod broken(RollingPod pod, PodStartFailure failure) {
        return new RollingPod(pod.name(), "1", pod.current(), false, false, NOW, Optional.ofNullable(failure), false);
    }

    static RollingSet set(String name, boolean... current) {
        return new RollingSet(
                name,
                current.length,
                true,
                current.length,
                "t1",
                false,
                IntStream.range(0, current.length)
                        .mapToObj(i -> pod(name, i, current[i]))
                        .toList());
    }

    static RollingSet with(RollingSet set, RollingPod changed) {
        List<RollingPod> pods = new ArrayList<>(set.pods());
        pods.replaceAll(pod -> pod.name().equals(changed.name()) ? changed : pod);
        return new RollingSet(set.name(), set.replicas(), true, set.settled(), set.template(), set.encrypted(), pods);
    }
}
